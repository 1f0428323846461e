using System.CommandLine;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The command-line option for the address of a PostgreSQL archive of runs.</summary>
internal sealed class ArchiveOption : Option<string?>
{
    public ArchiveOption()
        : this(
            "--archive",
            "PostgreSQL database that archives the run and its history for trends: postgres://user@host/database, or "
                + "an Npgsql connection string. [default: the file archive.db in the store]")
    {
    }

    public ArchiveOption(string name, string description)
        : base(name) => Description = description;

    /// <exception cref="BadInputException">The address is invalid.</exception>
    public IArchive? Read(ParseResult parsed)
    {
        if (parsed.GetValue(this) is not { } address)
            return null;
        try
        {
            return new PostgresArchive(PostgresAddress.Parse(address));
        }
        catch (ArchiveException e)
        {
            throw new BadInputException($"{Name}: {e.Message}", e);
        }
    }

    /// <summary>Returns the specified archive, or else the store's SQLite archive.</summary>
    /// <exception cref="BadInputException">The address is invalid, or the store has no archive yet.</exception>
    public IArchive ReadOrStore(ParseResult parsed, string store)
    {
        if (Read(parsed) is { } named)
            return named;
        var file = new RunStore(store).Archive;
        return File.Exists(file)
            ? new SqliteArchive(file)
            : throw new BadInputException($"{store} has no archive yet: start a run, add the stored runs with {Executable.Name} archive {store}, or name another archive with {Name} or --store.");
    }
}
