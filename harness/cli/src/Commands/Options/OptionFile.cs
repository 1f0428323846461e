using System.CommandLine;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

internal static class OptionFile
{
    private const int MaxLength = 1 << 20;

    /// <exception cref="BadInputException">It cannot be read, or is too large.</exception>
    public static string Read(Option option, string path)
    {
        try
        {
            using var file = new StreamReader(path);
            var text = new char[MaxLength + 1];
            return file.ReadBlock(text) is <= MaxLength and var length
                ? new string(text, 0, length)
                : throw new BadInputException($"{option.Name} {path} is larger than 1 MiB: shorten it.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"{option.Name} {path} cannot be read: name a text file.", failure);
        }
    }
}
