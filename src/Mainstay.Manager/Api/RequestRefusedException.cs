using Mainstay.Client;
using Mainstay.Reports;

namespace Mainstay.Manager.Api;

/// <summary>Refuses a request. The top-level request handler turns it into an error response.</summary>
internal sealed class RequestRefusedException(int status, ManagerError error) : Exception(error.Message)
{
    public RequestRefusedException(int status, int code, Message reason)
        : this(status, ManagerError.Of(code, reason))
    {
    }

    /// <summary>HTTP status.</summary>
    public int Status => status;

    public ManagerError Error => error;
}
