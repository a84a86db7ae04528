using System.Text.Json;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Drbd;
using Mainstay.Volumes.Folders;
using Mainstay.Volumes.Storage;

namespace Mainstay.Volumes.Hosting;

/// <summary>Does the work of <c>mainstay volume</c> and <c>protect --data</c> on this host.</summary>
internal static class VolumeHost
{
    public static VolumeHostAnswer Done { get; } = new([], []);

    public static string Serve(string json)
    {
        var request = KeeperJson.TryRead(json, VolumeJson.Default.VolumeHostRequest);
        VolumeHostAnswer answer;
        try
        {
            answer = CarryOut(KeeperNames.IsValid(request?.Volume) ? request : null);
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            answer = new VolumeHostAnswer([KeeperException.ReasonOf(error, password: null)], []);
        }

        return JsonSerializer.Serialize(answer, VolumeJson.Default.VolumeHostAnswer);
    }

    private static VolumeHostAnswer CarryOut(VolumeHostRequest? request) => request switch
    {
        DescribeDrbd => Done with { DrbdVersion = DrbdModule.Load() },
        FindOutsiders search => Done with { Outsiders = FolderOutsiders.Find(search) },
        InspectStorage inspection => Done with { Host = StorageInspection.Describe(inspection) },
        TryVolumePort trial => PortTrial.Run(trial),
        AllocateStorage allocation => StorageInspection.Allocate(allocation),
        MarkDisk mark => DeviceInspection.Mark(mark),
        SurveyFolder survey => FolderHost.Survey(survey),
        LookUpOwners owners => FolderHost.LookUp(owners),
        StartCopy start => FolderHost.Start(start),
        AskCopyState state => FolderHost.Describe(state),
        RetireFolder retirement => FolderHost.Retire(retirement),
        ReleaseMountPoints release => FolderHost.Release(release),
        UpkeepRequest upkeep => Upkeep.UpkeepHost.Serve(upkeep),
        _ => throw new KeeperException(Message.Of("database-request-unknown", "the host runs another release: upgrade all nodes")),
    };
}
