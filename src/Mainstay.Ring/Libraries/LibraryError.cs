namespace Mainstay.Ring.Libraries;

/// <summary>The results of the libraries' calls (spec/client-libraries.md section 1).</summary>
internal enum LibraryError
{
    Ok = 1,
    Library = 2,
    TryAgain = 6,
    InvalidParameter = 7,
    BadHandle = 9,
    Busy = 10,
    Access = 11,
    NotExist = 12,
    NameTooLong = 13,
    Exist = 14,
    Interrupt = 16,
    NameNotFound = 17,
    NoResources = 18,
    NotSupported = 19,
    FailedOperation = 21,
    MessageError = 22,
    TooBig = 26,
    NoSections = 27,
}
