using System.Collections.Concurrent;
using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring;

/// <summary>
/// Writes the daemon's log to standard error, a file and syslog, as configured in section <c>logging</c>. Separate
/// threads write from bounded queues, so that a stalled terminal or disk cannot block the ring. The file has its own thread,
/// so that a hanging disk and a stalled journal do not delay each other's lines.
/// </summary>
internal sealed class RingLog : IDisposable
{
    private const int QueueLengthMax = 4096;
    private const string SyslogSocket = "/dev/log";

    private readonly Writer _fileWriter;
    private readonly Writer _otherWriter;
    private readonly string _program;
    private volatile LoggingSettings _settings = LoggingSettings.Default;
    private Socket? _syslog;
    private AppendedFile? _file;
    private string? _fileProblem;
    private long _dropped;
    private volatile bool _reopens;

    public RingLog(string program)
    {
        _program = program;
        _otherWriter = new Writer("log", line => WriteOthers(line, _settings));
        _fileWriter = new Writer("log file", line => WriteFile(line, _settings));
    }

    private readonly record struct Line(LogPriority Priority, DateTimeOffset Time, string Text);

    /// <summary>Lines lost because the writer could not keep up.</summary>
    public long Dropped => Interlocked.Read(ref _dropped);

    /// <summary>Takes new settings, from the next line on.</summary>
    public void Apply(LoggingSettings settings) => _settings = settings;

    /// <summary>
    /// Reopens the log file for the next line, for example after it was moved or its disk was changed.
    /// </summary>
    public void Reopen() => _reopens = true;

    public void Error(string text) => Add(LogPriority.Error, text);

    public void Warning(string text) => Add(LogPriority.Warning, text);

    public void Notice(string text) => Add(LogPriority.Notice, text);

    public void Info(string text) => Add(LogPriority.Info, text);

    public void Debug(string text) => Add(LogPriority.Debug, text);

    public bool IsDebug => _settings.Debug;

    public void Add(LogPriority priority, string text)
    {
        if (priority == LogPriority.Debug && !_settings.Debug) return;
        var line = new Line(priority, DateTimeOffset.Now, text);
        Enqueue(_otherWriter, line);
        Enqueue(_fileWriter, line);
    }

    /// <summary>Writes the queued lines and stops. Waits at most one second for each thread.</summary>
    public void Dispose()
    {
        // The file comes first, because its problems are reported to the other targets.
        _fileWriter.Dispose();
        _otherWriter.Dispose();
        if (_fileWriter.HasEnded) _file?.Dispose();
        if (_otherWriter.HasEnded) _syslog?.Dispose();
    }

    private void Enqueue(Writer writer, Line line)
    {
        if (!writer.TryAdd(line)) Interlocked.Increment(ref _dropped);
    }

    private void WriteOthers(in Line line, LoggingSettings settings)
    {
        var isForSyslog = settings.ToSyslog && line.Priority <= Limit(settings, settings.SyslogPriority);
        try
        {
            // Under systemd, standard error and syslog both go to the journal, which adds the time and program name.
            var isTwice = Journal.IsStandardError && isForSyslog && File.Exists(SyslogSocket);
            if (settings.ToStderr && !isTwice)
            {
                Journal.WriteError(line.Priority, Journal.IsStandardError ? line.Text : Format(line, settings));
            }
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or ObjectDisposedException)
        {
            Interlocked.Increment(ref _dropped);
        }

        if (!isForSyslog) return;
        try
        {
            WriteSyslog(line, settings);
        }
        catch (Exception problem) when (problem is IOException or SocketException or ObjectDisposedException)
        {
            Interlocked.Increment(ref _dropped);
        }
    }

    private static LogPriority Limit(LoggingSettings settings, LogPriority configured) => settings.Debug ? LogPriority.Debug : configured;

    private string Format(in Line line, LoggingSettings settings)
    {
        var time = settings.Timestamp switch
        {
            "off" => string.Empty,
            "on" => line.Time.ToString("MMM dd HH:mm:ss ", CultureInfo.InvariantCulture),
            _ => line.Time.ToString("MMM dd HH:mm:ss.fff ", CultureInfo.InvariantCulture),
        };
        return $"{time}{_program}[{Environment.ProcessId}] {Name(line.Priority)}: {line.Text}";
    }

    private static string Name(LogPriority priority) => priority switch
    {
        LogPriority.Error => "error",
        LogPriority.Warning => "warning",
        LogPriority.Notice => "notice",
        LogPriority.Debug => "debug",
        LogPriority.Info => "info",
        _ => "critical",
    };

    private void WriteFile(in Line line, LoggingSettings settings)
    {
        if (settings.LogFile is not { } path)
        {
            _file?.Dispose();
            _file = null;
            return;
        }

        if (line.Priority > Limit(settings, settings.FilePriority)) return;
        try
        {
            // SELinux can keep logrotate from telling the daemon that it has moved the file.
            if (_file is null || _reopens || !_file.IsAt(path))
            {
                _reopens = false;
                _file?.Dispose();
                _file = null;
                _file = new AppendedFile(path);
            }

            _file.WriteLine(Format(line, settings));
            _fileProblem = null;
        }
        catch (IOException problem)
        {
            Interlocked.Increment(ref _dropped);
            var text = $"the log file {path} cannot be written: {problem.Message}; its messages are lost until that is fixed";
            if (text == _fileProblem) return;
            _fileProblem = text;
            Enqueue(_otherWriter, new Line(LogPriority.Error, line.Time, text));
        }
    }

    private void WriteSyslog(in Line line, LoggingSettings settings)
    {
        if (_syslog is null)
        {
            if (!File.Exists(SyslogSocket)) return;
            var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified) { SendTimeout = 200 };
            try
            {
                socket.Connect(new UnixDomainSocketEndPoint(SyslogSocket));
                _syslog = socket;
            }
            finally
            {
                if (_syslog is null) socket.Dispose();
            }
        }

        try
        {
            var priority = (settings.Facility * 8) + (int)line.Priority;
            _syslog.Send(Encoding.UTF8.GetBytes($"<{priority}>{_program}[{Environment.ProcessId}]: {line.Text}"));
        }
        catch (SocketException)
        {
            // The system log has restarted. The next line reconnects.
            _syslog.Dispose();
            _syslog = null;
            throw;
        }
    }

    /// <summary>A bounded queue of lines, and the thread that writes them.</summary>
    private sealed class Writer : IDisposable
    {
        private readonly BlockingCollection<Line> _lines = new(QueueLengthMax);
        private readonly Thread _thread;

        public Writer(string name, Action<Line> write)
        {
            _thread = new Thread(() => Drain(write)) { IsBackground = true, Name = name };
            _thread.Start();
        }

        public bool HasEnded => !_thread.IsAlive;

        public bool TryAdd(Line line)
        {
            try
            {
                return _lines.TryAdd(line);
            }
            catch (InvalidOperationException)
            {
                // The log has been closed.
                return false;
            }
        }

        public void Dispose()
        {
            _lines.CompleteAdding();
            if (_thread.Join(1000)) _lines.Dispose();
        }

        private void Drain(Action<Line> write)
        {
            foreach (var line in _lines.GetConsumingEnumerable()) write(line);
        }
    }
}
