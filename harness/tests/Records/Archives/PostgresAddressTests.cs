using Elastickv.Jepsen.Harness.Records.Archives;
using Npgsql;

namespace Elastickv.Jepsen.Harness.Tests.Records.Archives;

internal class PostgresAddressTests
{
    [TestCase(
        "postgres://ann:p%40ss%3A@db.example:6432/runs?sslmode=verify-full&application_name=ci",
        "Host=db.example;Port=6432;Username=ann;Password=p@ss:;Database=runs;SSL Mode=VerifyFull;Application Name=ci")]
    [TestCase("postgresql://db", "Host=db")]
    [TestCase("postgres://ann@[::1]:5433/runs", "Host=::1;Port=5433;Username=ann;Database=runs")]
    [TestCase("postgres://a:5432,b:5433/runs?target_session_attrs=read-write", "Host=a:5432,b:5433;Database=runs;Target Session Attributes=read-write")]
    [TestCase("postgres:///runs?host=%2Fvar%2Frun%2Fpostgresql", "Host=/var/run/postgresql;Database=runs")]
    [TestCase("Host=db;Username=ann;Password=secret", "Host=db;Username=ann;Password=secret")]
    public void A_server_is_named_as_libpq_or_as_Npgsql_does(string text, string expected) =>
        Assert.That(PostgresAddress.Parse(text).EquivalentTo(new NpgsqlConnectionStringBuilder(expected)), Is.True, PostgresAddress.Parse(text).ConnectionString);

    [TestCase("postgres:///runs", "Host=from-env;Port=6000;Database=runs;SSL Mode=VerifyFull")]
    [TestCase("postgres://db:5432/runs?sslmode=prefer", "Host=db;Port=5432;Database=runs;SSL Mode=Prefer")]
    [TestCase("Database=runs;Port=1", "Host=from-env;Port=1;Database=runs;SSL Mode=VerifyFull")]
    public void Variables_fill_in_what_the_address_leaves_out(string text, string expected)
    {
        var variables = new Dictionary<string, string> { ["PGHOST"] = "from-env", ["PGPORT"] = "6000", ["PGSSLMODE"] = "verify-full" };

        var parsed = PostgresAddress.Parse(text, variables.GetValueOrDefault);

        Assert.That(parsed.EquivalentTo(new NpgsqlConnectionStringBuilder(expected)), Is.True, parsed.ConnectionString);
    }

    [Test]
    public void Without_a_host_the_local_socket_is_used() =>
        Assert.That(PostgresAddress.Parse("postgres:///runs", _ => null).Host, Is.AnyOf("/var/run/postgresql", "/tmp"));

    [Test]
    public void An_invalid_variable_is_named() => Assert.That(
        () => PostgresAddress.Parse("postgres://db/runs", name => name == "PGPORT" ? "many" : null),
        Throws.TypeOf<ArchiveException>().With.Message.Contains("PGPORT"));

    [TestCase("somewhere")]
    [TestCase("mysql://ann:secret@db/runs")]
    [TestCase("")]
    [TestCase("postgres://ann:secret@db:port/runs")]
    [TestCase("postgres://ann:secret@db/runs?sslmode=perhaps")]
    [TestCase("postgres://ann:secret@db/runs?frob=1")]
    [TestCase("Host=db;Password=secret;Frob=1")]
    public void An_invalid_address_is_rejected_without_revealing_the_password(string text) =>
        Assert.That(() => PostgresAddress.Parse(text), Throws.TypeOf<ArchiveException>().With.Message.Contains("postgres://").And.Message.Not.Contains("secret"));

    [TestCase("postgres://ann:secret@db.example:6432/runs", "postgres://ann@db.example:6432/runs")]
    [TestCase("postgres://ann:secret@/runs?host=/run/pg&port=5433", "postgres://ann@/runs?host=%2Frun%2Fpg&port=5433")]
    [TestCase("postgres://ann:secret@[::1]:5433/runs", "postgres://ann@[::1]:5433/runs")]
    [TestCase("Host=db;Username=a b;Password=secret", "postgres://a%20b@db:5432")]
    [TestCase(
        "postgres://db/runs?sslrootcert=/etc/my%20ca.pem&sslmode=verify-full&sslpassword=secret&target_session_attrs=read-write",
        "postgres://db:5432/runs?sslmode=verify-full&sslrootcert=%2Fetc%2Fmy%20ca.pem&target_session_attrs=read-write")]
    [TestCase("Host=db;SSL Mode=VerifyCA;Root Certificate=ca.pem", "postgres://db:5432?sslmode=verify-ca&sslrootcert=ca.pem")]
    public void The_displayed_address_omits_the_password_and_can_be_parsed_again(string text, string told)
    {
        var archive = new PostgresArchive(PostgresAddress.Parse(text));

        Assert.That(archive.Address, Is.EqualTo(told));
        Assert.That(new PostgresArchive(PostgresAddress.Parse(told)).Address, Is.EqualTo(told));
    }
}
