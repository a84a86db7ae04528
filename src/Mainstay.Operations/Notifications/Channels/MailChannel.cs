using System.Net.Sockets;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Mainstay.Operations.Notifications.Channels;

/// <summary>Hands a notification to an SMTP server.</summary>
internal static class MailChannel
{
    public static async Task<DeliveryProblem?> SendAsync(
        Destination destination, Notification message, ServerTrust trust, Action noteSending, CancellationToken limit)
    {
        var mail = destination.Mail!;
        using var socket = await TcpDialer.ConnectAsync(mail.Host, mail.Port, AddressFamily.Unspecified, limit);

        // A cluster often cannot reach the lists of revoked certificates.
        using var client = new SmtpClient
        {
            CheckCertificateRevocation = false,
            ServerCertificateValidationCallback = trust.Accepts,
        };
        try
        {
            await client.ConnectAsync(socket, mail.Host, mail.Port, SecurityOf(mail.Tls), limit);
        }
        catch (NotSupportedException)
        {
            return new DeliveryProblem(Message.Of(
                "notify-no-starttls", $"{mail.Host:server} does not offer STARTTLS: check the port, or add the destination with tls=none"));
        }

        using var letter = Compose(mail, message);
        var request = new TolerantRequest(letter, noteSending);
        try
        {
            if (mail.User is not null) await LogInAsync(client, mail.User, destination.Secret!, limit);
            await client.SendAsync(FormatOptions.Default, request, limit);
        }
        catch (AuthenticationException refusal)
        {
            return new DeliveryProblem(Message.Of(
                "notify-login-refused",
                $"{mail.Host:server} has refused the login of {mail.User:user}: {Courier.Quote(refusal.Message, destination):reason}"));
        }
        catch (SmtpCommandException refusal)
        {
            var isAboutContent = refusal.ErrorCode == SmtpErrorCode.MessageNotAccepted && (int)refusal.StatusCode >= 500;
            return new DeliveryProblem(Refused(destination, refusal), isAboutContent ? MessageFate.ContentRefused : MessageFate.NotTaken);
        }

        // The mail is delivered, whatever becomes of the farewell.
        await client.DisconnectAsync(quit: true, limit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (request.Refusal is not { } partial) return null;
        var reason = Message.Of(
            "notify-recipient-refused",
            $"{mail.Host:server} has refused the recipient {partial.Mailbox?.Address:address}, but not all: "
            + $"{(int)partial.StatusCode:status} {Courier.Quote(partial.ResponseText ?? "", destination):reason}");
        return new DeliveryProblem(reason, MessageFate.PartlyDelivered);
    }

    internal static MimeMessage Compose(MailSettings mail, Notification message)
    {
        var node = string.Concat(message.Node.Where(char.IsAsciiLetterOrDigit));
        var letter = new MimeMessage
        {
            Subject = message.Title,
            Date = LocalTime.Of(message.Time / 1000),

            // Many mail programs show a duplicate only once.
            MessageId = $"{message.Time}.{node}.mainstay@{mail.From.Split('@')[^1]}",
            Body = new TextPart("plain") { Text = $"{message.Title}\n\n{message.Body()}\n\n{message.Origin}\n" },
        };
        letter.From.Add(new MailboxAddress("Mainstay", mail.From));
        letter.To.AddRange(mail.To.Select(address => new MailboxAddress(name: null, address)));
        letter.Headers.Add("Auto-Submitted", "auto-generated");
        return letter;
    }

    private static Message Refused(Destination destination, SmtpCommandException refusal) => Message.Of(
        "notify-mail-refused",
        $"{destination.Mail!.Host:server} has refused the mail: {(int)refusal.StatusCode:status} "
        + $"{Courier.Quote(refusal.ResponseText ?? "", destination):reason}");

    private static SecureSocketOptions SecurityOf(MailEncryption encryption) => encryption switch
    {
        MailEncryption.Starttls => SecureSocketOptions.StartTls,
        MailEncryption.Tls => SecureSocketOptions.SslOnConnect,
        _ => SecureSocketOptions.None,
    };

    // The library would try a wrong password with each mechanism, which can lock the account.
    private static Task LogInAsync(SmtpClient client, string user, string password, CancellationToken limit)
    {
        var offered = client.AuthenticationMechanisms;
        if (offered.Contains("PLAIN")) return client.AuthenticateAsync(new SaslMechanismPlain(user, password), limit);
        if (offered.Contains("LOGIN")) return client.AuthenticateAsync(new SaslMechanismLogin(user, password), limit);
        return client.AuthenticateAsync(user, password, limit);
    }

    /// <summary>A full mailbox, or the address of a colleague who has left, must not keep the mail from the others.</summary>
    /// <param name="letter">The mail.</param>
    /// <param name="noteSending">Is called when the server is ready to take the mail.</param>
    private sealed class TolerantRequest(MimeMessage letter, Action noteSending) : SmtpSendRequest(letter)
    {
        public SmtpCommandException? Refusal { get; private set; }

        public override void OnRecipientAccepted(MailboxAddress mailbox, SmtpResponse response) => noteSending();

        public override void OnRecipientNotAccepted(MailboxAddress mailbox, SmtpResponse response) =>
            Refusal = new SmtpCommandException(SmtpErrorCode.RecipientNotAccepted, SmtpCommand.RcptTo, response, mailbox);

        public override void OnNoRecipientsAccepted() => throw Refusal!;
    }
}
