namespace Elastickv.Node.Wal;

/// <summary>
/// Reads a running node's WAL, retrying because concurrent writes, truncation and deletion briefly look like
/// corruption.
/// </summary>
public static class LiveWalReader
{
    private const int Attempts = 10;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <exception cref="WalDamagedException">The log is damaged before its end, however often it is read.</exception>
    public static WalReplay Read(string directory)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return WalReader.Read(directory);
            }
            catch (Exception e) when (e is WalDamagedException or FileNotFoundException or EndOfStreamException && attempt < Attempts)
            {
                Thread.Sleep(Pause);
            }
        }
    }
}
