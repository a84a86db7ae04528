using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Ring;

/// <summary>
/// <c>corosync-qnetd-certutil</c> and <c>corosync-qdevice-net-certutil</c>: the steps of <c>quorum device add</c> by hand.
/// </summary>
internal sealed class DeviceCertificateTool(bool isArbiter) : ITool
{
    private string Usage => isArbiter
        ? """
          usage: corosync-qnetd-certutil
            -i                      make the authority and the arbiter's certificate
            -s -c FILE -n CLUSTER   sign a cluster's request
          """
        : """
          usage: corosync-qdevice-net-certutil
            -i -c FILE       on every node: trust the arbiter's qnetd-cacert.crt
            -r -n CLUSTER    on one node: make a request, for the arbiter to sign
            -M -c FILE       on that node: take the signed certificate, and export it with its key
            -m -c FILE       on the others: take that export
          """;

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        var given = GetoptDialect.Read(context.InvokedName, isArbiter ? "hisGc:n:" : "himMrQc:n:", ["help"], args);
        var paths = HostPaths.Of(context.Environment);
        try
        {
            if (given.Error is { } error) throw new HostException(error);
            var step = given.Has("h") ? null : given.Given.Select(option => option.Name)
                .LastOrDefault(name => name is not ("c" or "n" or "G"));
            context.Out.WriteLine(Do(step, given, isArbiter ? NssDatabase.OfArbiter(paths) : NssDatabase.OfClient(paths)));
            return 0;
        }
        catch (HostException failure)
        {
            context.Error.WriteLine(failure.Message);
            return 1;
        }
    }

    private string Do(string? step, GivenOptions given, NssDatabase database)
    {
        switch (step)
        {
            case "i" when database.Exists:
                throw new HostException($"Certificate database ({database.Folder}) already exists: remove it to start again");
            case "i":
                if (isArbiter) database.CreateArbiter();
                else database.CreateClient(Input());
                return $"The authority's certificate is {database.AuthorityFile}";
            case "s":
                return Store("Certificate", $"cluster-{Path.GetFileName(Cluster())}.crt", database.Sign(Input()));
            case "r":
                return Store("Certificate request", "qdevice-net-node.crq", database.Request(Cluster()));
            case "M":
                database.Accept(Input());
                return Store("Certificate", "qdevice-net-node.p12", database.Export());
            case "m":
                database.Import(Input());
                return "The cluster's certificate and key are imported";
            case "Q":
                throw new HostException(
                    "-Q, which needs ssh, is not supported: 'mainstay quorum device add' does all steps through the node agents");
            default:
                return Usage;
        }

        string Cluster() => given["n"] ?? throw new HostException("-n has to name the cluster");

        byte[] Input() => HostFile.Read(given["c"] ?? "") ?? throw new HostException($"-c has to name a file; there is no '{given["c"]}'");

        string Store(string what, string name, byte[] content)
        {
            HostFile.Write(database.In(name), content);
            return $"{what} stored in {database.In(name)}";
        }
    }
}
