using System.Text.Json.Nodes;

namespace Mainstay.Hosts.Calls;

/// <summary>One of Mainstay's own calls, with the types of its request and its answer.</summary>
public sealed class OwnCall<TRequest, TAnswer>
{
    internal OwnCall(string name, RequestFormat<TRequest> request, AnswerFormat<TAnswer> answer)
    {
        Name = name;
        Request = request;
        Answer = answer;
    }

    /// <summary>What follows <c>/remote/</c>.</summary>
    public string Name { get; }

    internal RequestFormat<TRequest> Request { get; }

    internal AnswerFormat<TAnswer> Answer { get; }

    /// <summary>Prepares the call for sending.</summary>
    public PreparedCall<TAnswer> With(TRequest request) => new(HostCall.Of(Name, Request.Write(request)), Answer.Read);

    /// <summary>The request in a call that has arrived.</summary>
    /// <exception cref="HostException">A parameter is missing or malformed.</exception>
    public TRequest RequestOf(HostCall call) => Request.Read(call);
}

/// <summary>A call that is ready to be sent.</summary>
/// <param name="Call">What is sent.</param>
/// <param name="ReadAnswer">Reads the body of the answer. It throws a <see cref="HostException"/> for a malformed one.</param>
public sealed record PreparedCall<TAnswer>(HostCall Call, Func<string, TAnswer> ReadAnswer);

/// <summary>The request or the answer of a call that has none.</summary>
public sealed class NoData
{
    private NoData()
    {
    }

    /// <summary>The only instance.</summary>
    public static NoData Value { get; } = new();
}

/// <summary>How a request travels in the fields of a form.</summary>
internal sealed record RequestFormat<T>(Func<T, (string Name, string Value)[]> Write, Func<HostCall, T> Read);

/// <summary>How an answer travels. A string is sent as it is, and every other node as JSON.</summary>
internal sealed record AnswerFormat<T>(Func<T, JsonNode> Write, Func<string, T> Read);
