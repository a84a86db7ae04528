using System.ComponentModel;
using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>How a destination gets its messages.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<DestinationKind>))]
public enum DestinationKind
{
    /// <summary>Mail through an SMTP server.</summary>
    Mail,

    /// <summary>Mainstay's own JSON.</summary>
    Webhook,

    /// <summary>An incoming webhook of Slack.</summary>
    Slack,

    /// <summary>A workflow of Microsoft Teams.</summary>
    Teams,

    /// <summary>A topic of ntfy.</summary>
    Ntfy,

    /// <summary>A custom robot of DingTalk.</summary>
    Dingtalk,

    /// <summary>A group robot of WeCom.</summary>
    Wecom,

    /// <summary>A URL that gets no messages. The cluster requests it every minute while it has quorum.</summary>
    Heartbeat,
}

/// <summary>Where the cluster sends its notifications. It shows no secret.</summary>
public sealed record DestinationView(
    [property: Description("The name of the destination.")] string Name,
    [property: Description("How it gets its messages.")] DestinationKind Kind,
    [property: Description("The mail addresses, or the host of the URL.")] string Target,
    [property: Description("How many messages it has not got yet.")] int Waiting)
{
    /// <summary>The last attempt to deliver, if that has failed.</summary>
    [Description("The last attempt to deliver, if that has failed.")]
    public FailedDelivery? Failure { get; init; }
}

/// <summary>A delivery that has failed.</summary>
public sealed record FailedDelivery(
    [property: Description("The node that has tried last.")] string Node,
    [property: Description("When the first of the attempts in a row failed, in milliseconds since 1970.")] long Since,
    [property: Description("When the last one failed, in milliseconds since 1970.")] long Time,
    [property: Description("Why it failed.")] Message Reason);
