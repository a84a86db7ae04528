using Mainstay.Volumes.Folders;

namespace Mainstay.Volumes.Tests.Folders;

public sealed class TreeCopierTests : IDisposable
{
    private readonly ScratchTrees _trees = new();

    public void Dispose() => _trees.Dispose();

    [Fact]
    public void Every_kind_of_file_arrives_with_its_mode_and_time()
    {
        _trees.Shell("""
            cd from; mkdir -p a/b empty; seq 100000 >a/b/long; : >nothing; echo x >"$(printf 'not\377utf8\nname')"
            ln a/b/long same; ln -s /nowhere link; ln -P link link2; mkfifo pipe
            chmod 2750 a; chmod 4711 nothing; chmod 1777 .; touch -h -d '2001-02-03 04:05:06.789' link a nothing pipe
            """);
        _trees.Pass();
        _trees.AssertEqual();
        Assert.Equal(_trees.Shell("stat -c %i to/same"), _trees.Shell("stat -c %i to/a/b/long"));
    }

    [Fact]
    public void The_last_pass_reads_only_what_has_changed_and_writes_only_blocks_that_differ()
    {
        _trees.Shell("cd from; for n in $(seq 20); do echo $n >$n; done; seq 200000 >large; ln 1 again; ln -s 2 link");
        _trees.Pass();
        Assert.Equal(0, _trees.Pass().FilesCompared);
        _trees.Shell("cd from; touch -r large ../time; printf X | dd of=large bs=1 seek=700000 conv=notrunc; touch -r ../time large");
        var last = _trees.Pass(isLast: true);
        Assert.Equal((1, 4096), (last.FilesCompared, last.BytesWritten));
        _trees.AssertEqual();
    }

    [Fact]
    public void A_file_that_is_not_older_than_the_pass_is_compared_again()
    {
        _trees.Shell("echo 1 >from/file");
        _trees.Pass(hoursAhead: -1);
        var last = _trees.Pass(isLast: true);
        Assert.Equal((2, 0), (last.FilesCompared, last.BytesWritten));
    }

    [Theory]
    [InlineData("rm -r from/a from/one")]
    [InlineData("rm -r from/a from/one; echo x >from/a; mkdir from/one; echo y >from/one/z")]
    [InlineData("rm -r from/a from/link; ln -s .. from/a; mkdir from/link; echo y >from/link/z")]
    [InlineData("ln -sfn other from/link")]
    [InlineData("mv from/a from/t; mv from/b from/a; mv from/t from/b")]
    [InlineData("rm from/two; echo new >from/two")]
    [InlineData("rm from/one; echo new >from/one")]
    [InlineData("cp -p from/one from/t; mv from/t from/one")]
    [InlineData("ln -f from/a/file from/b/file")]
    [InlineData("truncate -s 1 from/one; truncate -s 100000 from/a/file; chmod 600 from/b/file")]
    [InlineData("echo 9 >to/a/file; touch -r from/a/file to/a/file; mkdir to/stray")]
    public void The_last_pass_follows_a_change(string change)
    {
        _trees.Shell("""
            cd from; mkdir a b; echo 1 >a/file; echo 2 >b/file; touch -r a/file b/file; echo old >one; ln one two; ln -s a link
            """);
        _trees.Pass();
        _trees.Shell(change);
        _trees.Pass(isLast: true);
        _trees.AssertEqual();
    }

    [Fact]
    public void Holes_stay_holes_and_new_ones_are_made()
    {
        _trees.Shell("cd from; truncate -s 1T thin; echo x | dd of=thin bs=1M seek=5 conv=notrunc; seq 300000 >full");
        _trees.Pass();
        _trees.Shell("cd from; truncate -s 0 full; truncate -s 1M full; echo end >>full");
        _trees.Pass(isLast: true);
        _trees.Shell("cmp from/full to/full; cmp -n 8000000 from/thin to/thin");
        Assert.Equal($"{1L << 40}", _trees.Shell("stat -c %s to/thin"));
        Assert.InRange(int.Parse(_trees.Shell("du -sk to | cut -f1"), provider: null), 1, 300);
    }

    [Fact]
    public void A_path_may_be_longer_than_the_kernel_accepts()
    {
        _trees.Shell("cd from; echo deep >file; n=$(printf %0200d 0); for i in $(seq 25); do mkdir t; mv [0f]* t; mv t $n; done");
        _trees.Pass();
        Assert.Equal("deep", _trees.Shell(@"find to -name file -execdir /bin/cat {} \;"));
        _trees.Shell("rm -r from/0*");
        _trees.Pass(isLast: true);
        _trees.AssertEqual();
    }

    [Fact]
    public void A_folder_that_becomes_a_link_during_the_pass_is_not_followed()
    {
        _trees.Shell("mkdir outside from/b; echo private >outside/file; : >from/a; : >from/c");
        _trees.Pass(stepped: copier => ChangeAfterFirst(copier, "rmdir from/b; ln -s ../outside from/b; rm from/c"));
        Assert.Equal("to/a f\nto/b l", _trees.Shell(@"find to -mindepth 1 -printf '%p %y\n' | sort"));
    }

    [Fact]
    public void A_change_during_the_last_pass_fails_it()
    {
        _trees.Shell(": >from/a; : >from/b");
        var error = Assert.Throws<KeeperException>(() => _trees.Pass(isLast: true, copier => ChangeAfterFirst(copier, "rm from/b")));
        Assert.StartsWith("/from/b has changed", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_pass_that_is_cut_off_anywhere_is_completed_by_the_next()
    {
        _trees.Shell("cd from; mkdir a b; echo 1 >a/file; echo 2 >b/file; touch -r a/file b/file; ln a/file c");
        const string Swap = "mv from/a from/t; mv from/b from/a; mv from/t from/b";
        for (var steps = 1; steps <= 6; steps++)
        {
            _trees.Pass();
            _trees.Shell(Swap);
            var left = steps;
            Assert.Throws<TimeoutException>(() => _trees.Pass(stepped: _ => left = left > 1 ? left - 1 : throw new TimeoutException()));
            _trees.Shell(Swap);
            _trees.Pass(isLast: true);
            _trees.AssertEqual();
        }
    }

    [Fact]
    public void A_digest_tells_content_apart_but_not_holes_or_times()
    {
        _trees.Shell("truncate -s 1M from/f; head -c 1048576 /dev/zero >to/f; for d in from to; do echo x >>$d/f; mkdir $d/d; done");
        Assert.Equal(DigestOf("from"), DigestOf("to"));
        _trees.Shell("printf y | dd of=to/f bs=1 seek=5000 conv=notrunc");
        Assert.NotEqual(DigestOf("from"), DigestOf("to"), StringComparer.Ordinal);
    }

    [Fact]
    public void A_survey_counts_linked_bytes_once_and_admits_that_it_ran_out_of_time()
    {
        _trees.Shell("mkdir from/d; echo 1234 >from/d/a; ln from/d/a from/b; ln -s from alias");
        var survey = new FolderSurveyor(() => true).Survey($"{_trees.Root}/alias/", withDigest: false);
        Assert.Equal(($"{_trees.Root}/from", 3, 5, 5), (survey.RealPath, survey.Files, survey.Bytes, survey.RecentBytes));
        Assert.Equal(_trees.Shell("id -un"), Assert.Single(survey.Owners, owner => !owner.IsGroup).Name);
        Assert.True(new FolderSurveyor(() => false).Survey(survey.RealPath, withDigest: true) is { IsComplete: false, Digest: null });
        Assert.False(new FolderSurveyor(() => true).Survey($"{_trees.Root}/none", withDigest: false).Exists);
    }

    [Theory]
    [InlineData("/", false)]
    [InlineData("srv", false)]
    [InlineData("/srv/../etc", false)]
    [InlineData("/srv//a", false)]
    [InlineData("/.mainstay/a", false)]
    [InlineData("/srv/a b;$(c)", true)]
    public void A_folder_has_one_spelling(string path, bool isValid) => Assert.Equal(isValid, LocalFolder.IsValid(path));

    private string? DigestOf(string name) => new FolderSurveyor(() => true).Survey($"{_trees.Root}/{name}", withDigest: true).Digest;

    private void ChangeAfterFirst(TreeCopier copier, string script)
    {
        if (copier.FilesDone == 1) _trees.Shell(script);
    }
}
