using System.Collections.Immutable;
using System.Text.Json;
using Npgsql;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>
/// Parses a PostgreSQL address: a libpq URI (<c>postgres://user:password@host:port,host/database?sslmode=require</c>)
/// or an Npgsql connection string. Missing parts come from libpq's variables, such as <c>PGHOST</c>, and from
/// <c>~/.pgpass</c>.
/// </summary>
internal static class PostgresAddress
{
    private static readonly ImmutableArray<string> Schemes = ["postgres://", "postgresql://"];

    /// <summary>Maps libpq parameter names to Npgsql's.</summary>
    private static readonly ImmutableDictionary<string, string> Names = new Dictionary<string, string>(StringComparer.Ordinal)
    {
        ["host"] = "Host",
        ["port"] = "Port",
        ["dbname"] = "Database",
        ["user"] = "Username",
        ["password"] = "Password",
        ["passfile"] = "Passfile",
        ["connect_timeout"] = "Timeout",
        ["application_name"] = "Application Name",
        ["options"] = "Options",
        ["sslmode"] = "SSL Mode",
        ["sslcert"] = "SSL Certificate",
        ["sslkey"] = "SSL Key",
        ["sslpassword"] = "SSL Password",
        ["sslrootcert"] = "Root Certificate",
        ["channel_binding"] = "Channel Binding",
        ["target_session_attrs"] = "Target Session Attributes",
    }.ToImmutableDictionary();

    /// <summary>The variables that libpq reads and Npgsql does not, by parameter.</summary>
    private static readonly ImmutableArray<(string Parameter, string Variable)> Variables =
    [
        ("host", "PGHOST"), ("port", "PGPORT"), ("dbname", "PGDATABASE"), ("sslmode", "PGSSLMODE"),
        ("connect_timeout", "PGCONNECT_TIMEOUT"), ("channel_binding", "PGCHANNELBINDING"),
        ("target_session_attrs", "PGTARGETSESSIONATTRS"),
    ];

    /// <summary>The query parameters included when an address is printed. Excludes passwords.</summary>
    private static readonly ImmutableArray<string> Printed =
    [
        "sslmode",
        "sslrootcert",
        "sslcert",
        "sslkey",
        "channel_binding",
        "target_session_attrs",
        "passfile",
        "connect_timeout",
        "options"
    ];

    /// <exception cref="ArchiveException">The address is malformed.</exception>
    public static NpgsqlConnectionStringBuilder Parse(string text) => Parse(text, Environment.GetEnvironmentVariable);

    internal static NpgsqlConnectionStringBuilder Parse(string text, Func<string, string?> environment)
    {
        try
        {
            var scheme = Schemes.FirstOrDefault(known => text.StartsWith(known, StringComparison.OrdinalIgnoreCase));
            var builder = scheme is null ? new NpgsqlConnectionStringBuilder(text) : ParseUri(text[scheme.Length..]);
            if (scheme is null && builder.Count == 0)
                throw new FormatException("it is empty");
            ApplyDefaults(builder, environment);
            return builder;
        }
        catch (Exception e) when (e is ArgumentException or FormatException or OverflowException or InvalidCastException)
        {
            // Both the text and the library's message may contain a password.
            var reason = e is FormatException ? $": {e.Message}" : "";
            throw new ArchiveException($"the archive address is not valid{reason}. Write postgres://user:password@host:5432/database or Host=…;Username=…;Database=….", e);
        }
    }

    /// <summary>Formats the connection as a reusable URI without the password.</summary>
    internal static string Describe(NpgsqlConnectionStringBuilder connection)
    {
        var user = connection.Username is { Length: > 0 } name ? $"{Uri.EscapeDataString(name)}@" : "";
        var database = connection.Database is { Length: > 0 } given ? $"/{Uri.EscapeDataString(given)}" : "";
        // A host that is a folder holds the server's socket.
        var isSocket = connection.Host!.StartsWith('/');
        var parameters = Printed.Where(name => IsSet(connection, name)).Select(name => $"{name}={Format(connection, name)}");
        var query = string.Join(
            '&',
            isSocket
                ? [$"host={Uri.EscapeDataString(connection.Host)}", $"port={connection.Port}", .. parameters]
                : parameters);
        return $"postgres://{user}{(isSocket ? "" : Hosts(connection.Host, connection.Port))}{database}{(query.Length > 0 ? "?" : "")}{query}";
    }

    private static bool IsSet(NpgsqlConnectionStringBuilder connection, string parameter) => connection.ShouldSerialize(Names[parameter]);

    /// <summary>Spells a value as libpq does: <c>verify-full</c> for Npgsql's <c>VerifyFull</c>.</summary>
    private static string Format(NpgsqlConnectionStringBuilder connection, string parameter) => connection[Names[parameter]] switch
    {
        Enum choice => JsonNamingPolicy.KebabCaseLower.ConvertName($"{choice}"),
        var value => Uri.EscapeDataString($"{value}"),
    };

    /// <summary>Fills in what the address leaves out. Without a host, libpq uses the local server's socket.</summary>
    private static void ApplyDefaults(NpgsqlConnectionStringBuilder builder, Func<string, string?> environment)
    {
        foreach (var (parameter, variable) in Variables)
        {
            if (IsSet(builder, parameter) || environment(variable) is not { Length: > 0 } value)
                continue;
            try
            {
                Set(builder, parameter, Uri.EscapeDataString(value));
            }
            catch (Exception e) when (e is ArgumentException or FormatException or OverflowException or InvalidCastException)
            {
                throw new ArchiveException($"the variable {variable} is not a valid {parameter}: correct it or unset it.", e);
            }
        }

        const string Sockets = "/var/run/postgresql";
        if (string.IsNullOrEmpty(builder.Host))
            builder.Host = Directory.Exists(Sockets) ? Sockets : "/tmp";
    }

    /// <summary>
    /// Formats the host and port for a URI. A host list is returned unchanged, since it includes its ports.
    /// </summary>
    private static string Hosts(string host, int port) => Uri.CheckHostName(host) switch
    {
        UriHostNameType.IPv6 => $"[{host}]:{port}",
        _ when host.AsSpan().ContainsAny(',', ':') => host,
        _ => $"{host}:{port}",
    };

    private static NpgsqlConnectionStringBuilder ParseUri(string text)
    {
        var builder = new NpgsqlConnectionStringBuilder();
        var (rest, query) = Cut(text, text.IndexOf('?', StringComparison.Ordinal));
        var (authority, database) = Cut(rest, rest.IndexOf('/', StringComparison.Ordinal));
        var at = authority.LastIndexOf('@');
        var (user, password) = at < 0 ? ("", "") : Cut(authority[..at], authority.IndexOf(':', StringComparison.Ordinal) is var colon && colon < at ? colon : -1);
        Set(builder, "user", user);
        Set(builder, "password", password);
        Set(builder, "dbname", database);
        SetHosts(builder, authority[(at + 1)..]);
        foreach (var pair in query.Split('&', StringSplitOptions.RemoveEmptyEntries))
        {
            var (name, value) = Cut(pair, pair.IndexOf('=', StringComparison.Ordinal));
            Set(builder, name, value);
        }

        return builder;
    }

    private static void SetHosts(NpgsqlConnectionStringBuilder builder, string hosts)
    {
        var end = hosts.LastIndexOf(':');
        if (hosts.Contains(',', StringComparison.Ordinal) || end < 0 || hosts.EndsWith(']'))
        {
            Set(builder, "host", hosts.Trim('[', ']'));
            return;
        }

        Set(builder, "host", hosts[..end].Trim('[', ']'));
        Set(builder, "port", hosts[(end + 1)..]);
    }

    private static void Set(NpgsqlConnectionStringBuilder builder, string name, string value)
    {
        if (value.Length == 0)
            return;
        if (!Names.TryGetValue(name, out var known))
            throw new FormatException($"{name} is not a supported parameter");
        var text = Uri.UnescapeDataString(value);
        // libpq writes verify-full, and Npgsql VerifyFull; only the attributes of a session keep their dashes.
        builder[known] = name is "sslmode" or "channel_binding" ? text.Replace("-", "", StringComparison.Ordinal) : text;
    }

    private static (string Before, string After) Cut(string text, int at) => at < 0 ? (text, "") : (text[..at], text[(at + 1)..]);
}
