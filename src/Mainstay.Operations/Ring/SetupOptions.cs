namespace Mainstay.Operations.Ring;

/// <summary>
/// The option names of <c>cluster setup</c>, by group, with checks of their values (spec/cli-pcs.md section 11).
/// </summary>
public static class SetupOptions
{
    private static readonly string[] s_numbers =
    [
        "consensus", "downcheck", "fail_recv_const", "heartbeat_failures_allowed", "hold", "join", "max_messages",
        "max_network_delay", "merge", "miss_count_const", "send_join", "seqno_unchanged_const", "token",
        "token_coefficient", "token_retransmit", "token_retransmits_before_loss_const", "window_size",
    ];

    private static readonly ValueRule s_number = ValueRule.Count with { Accepts = IsNumber };
    private static readonly string[] s_ciphers = ["aes128", "aes192", "aes256", "none"];
    private static readonly string[] s_hashes = ["md5", "none", "sha1", "sha256", "sha384", "sha512"];

    /// <summary>Checks a group's options, collecting problems.</summary>
    public static void Check(string group, bool isKnet, Dictionary<string, string> options, List<Report> problems)
    {
        var allowed = Allowed(group, isKnet);
        var bad = options.Keys.Where(k => !allowed.Contains(k, StringComparer.Ordinal)).ToList();
        if (bad.Count > 0)
        {
            problems.Add(OptionNames.Invalid(bad, allowed, group + " "));
        }

        foreach (var (name, value) in options.Where(o => allowed.Contains(o.Key, StringComparer.Ordinal)))
        {
            if (value.Length > 0 && RuleOf(group, name).Problem(name, value) is { } problem) problems.Add(problem);
        }

        if (group == "crypto" && options.GetValueOrDefault("cipher", "aes256") != "none" && options.GetValueOrDefault("hash") == "none")
        {
            problems.Add(Report.Error(
                "cipher-needs-hash", "When crypto cipher is enabled, crypto hash must be enabled as well"));
        }
    }

    /// <summary>The names of a group.</summary>
    public static string[] Allowed(string group, bool isKnet) => group switch
    {
        "transport" => isKnet ? ["ip_version", "knet_pmtud_interval", "link_mode"] : ["ip_version", "netmtu"],
        "link" => isKnet
            ? ["link_priority", "linknumber", "mcastport", "ping_interval", "ping_precision", "ping_timeout", "pong_count", "transport"]
            : ["bindnetaddr", "broadcast", "mcastaddr", "mcastport", "ttl"],
        "compression" => ["level", "model", "threshold"],
        "crypto" => ["cipher", "hash", "model"],
        "totem" => [.. s_numbers, "block_unlisted_ips"],
        _ => ["auto_tie_breaker", "last_man_standing", "last_man_standing_window", "wait_for_all"],
    };

    /// <summary>Writes a group's options into their section.</summary>
    public static void Apply(CorosyncConf section, string group, Dictionary<string, string> options)
    {
        foreach (var (name, value) in options.OrderBy(option => ConfName(group, option.Key), StringComparer.Ordinal))
        {
            // pcs has 0 and 1 where the file has nothing and "yes".
            section.Set(
                ConfName(group, name), (name, value) switch { ("broadcast", "1") => "yes", ("broadcast", "0") => null, _ => value });
        }
    }

    /// <summary>The options of a group that a section has, by the names of the command line.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Of(CorosyncConf section, string group, bool isKnet)
    {
        foreach (var name in Allowed(group, isKnet).Order(StringComparer.Ordinal))
        {
            if (section[ConfName(group, name)] is not { } value) continue;
            if (name == "broadcast") value = value == "yes" ? "1" : "0";
            yield return KeyValuePair.Create(name, value);
        }
    }

    /// <summary>Checks a group's options and writes them.</summary>
    public static void Update(CorosyncConf conf, CorosyncConf section, params (string Group, Dictionary<string, string> Options)[] groups)
    {
        var problems = new List<Report>();
        var isKnet = IsKnet(conf);
        foreach (var (group, given) in groups)
        {
            var options = new Dictionary<string, string>(given, StringComparer.Ordinal);
            if (!isKnet && options.Count > 0 && group is "crypto" or "compression")
            {
                problems.Add(Report.Error("option-group-needs-knet", $"Only transport knet supports {group:group}"));
            }

            Apply(section, group, options);
            if (group == "crypto" && options.Count > 0)
            {
                options["cipher"] = section["crypto_cipher"] ?? "none";
                options["hash"] = section["crypto_hash"] ?? "none";
            }

            Check(group, isKnet, options, problems);
        }

        if (problems.Count > 0) throw new CommandFailure(problems);
    }

    /// <summary>Whether a ring's transport is knet.</summary>
    public static bool IsKnet(CorosyncConf conf) => conf.Find("totem")?["transport"] is null or "knet";

    /// <summary>The name in corosync.conf.</summary>
    public static string ConfName(string group, string name) => group switch
    {
        "link" when name is not ("linknumber" or "mcastport" or "bindnetaddr" or "broadcast" or "mcastaddr" or "ttl") => "knet_" + name,
        "compression" => "knet_compression_" + name,
        "crypto" => "crypto_" + name,
        _ => name,
    };

    private static ValueRule RuleOf(string group, string name) => (group, name) switch
    {
        ("totem", "block_unlisted_ips") => ValueRule.OneOf("yes", "no"),
        ("totem", _) => s_number,
        ("quorum", "last_man_standing_window") => ValueRule.Positive with { Accepts = value => IsNumber(value) && value != "0" },
        ("quorum", _) => ValueRule.OneOf("0", "1"),
        ("crypto", "cipher") => ValueRule.OneOf(s_ciphers),
        ("crypto", "hash") => ValueRule.OneOf(s_hashes),
        ("crypto", "model") => ValueRule.OneOf("nss", "openssl"),
        ("transport", "ip_version") => ValueRule.OneOf("ipv4", "ipv6", "ipv4-6", "ipv6-4"),
        ("transport", "link_mode") => ValueRule.OneOf("active", "passive", "rr"),
        ("transport", _) or ("compression", "level" or "threshold") => s_number,
        ("link", "transport") => ValueRule.OneOf("udp", "sctp"),
        ("link", "linknumber") => ValueRule.Between(0, 7) with { Accepts = value => value is [>= '0' and <= '7'] },
        ("link", "bindnetaddr" or "mcastaddr" or "broadcast") => ValueRule.Any,
        ("link", _) => s_number,
        _ => ValueRule.Any,
    };

    private static bool IsNumber(string value) => value.Length is > 0 and < 10 && value.All(char.IsAsciiDigit);
}
