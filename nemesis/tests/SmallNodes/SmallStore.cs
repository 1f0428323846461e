namespace Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

/// <summary>The registers of a <see cref="SmallNode"/>, in a log of lines: <c>key value</c>. Only whole lines count. Each fills a block of the disk, so that a full one is felt at once.</summary>
internal sealed class SmallStore(string folder, bool isEncrypted, Flaw flaw)
{
    private const int Block = 4096;
    private static readonly TimeSpan Patience = SmallNode.Patience * 2;

    private readonly Lock _lock = new();
    private readonly string _path = Path.Combine(folder, flaw == Flaw.Forgetful && isEncrypted ? "sealed" : "log");
    private readonly Dictionary<string, (string Value, DateTime Written)> _values = [];

    public SmallStore Load()
    {
        var content = File.Exists(_path) ? File.ReadAllText(_path) : "";
        foreach (var words in content[..(content.LastIndexOf('\n') + 1)].Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' ')))
            _values[words[0]] = (words[1], DateTime.MinValue);
        return this;
    }

    public string? Get(string key)
    {
        lock (_lock)
            return _values.TryGetValue(key, out var found) ? found.Value : null;
    }

    /// <summary>Whether it is written.</summary>
    public bool Set(string key, string value) => flaw == Flaw.Hasty ? Task.Run(() => Write(key, value)) is var writing && writing.Wait(Patience) && writing.Result : Write(key, value);

    private bool Write(string key, string value)
    {
        lock (_lock)
        {
            var now = DateTime.UtcNow;
            if (flaw == Flaw.Dated && _values.TryGetValue(key, out var last) && last.Written > now)
                return true;
            if (flaw != Flaw.Unwritten && !TryAppend($"{key} {value} ".PadRight(Block - 1) + '\n') && flaw != Flaw.Overfull)
                return false;
            _values[key] = (value, now);
            return true;
        }
    }

    private bool TryAppend(string line)
    {
        using var log = new FileStream(_path, FileMode.Append);
        var before = log.Length;
        try
        {
            log.Write(System.Text.Encoding.ASCII.GetBytes(line));
            log.Flush(flushToDisk: flaw != Flaw.Unflushed);
            return true;
        }
        catch (IOException)
        {
            log.SetLength(before);
            return false;
        }
    }
}
