using System.Reflection;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Packages.Tests;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>The packages' page shows code that compiles and works, and all that is public.</summary>
internal sealed partial class PackagePageTests
{
    private static readonly string Page = Read("harness/packaging/README.package.md");

    [Test]
    public void Every_example_is_compiled()
    {
        var compiled = Squeeze(Read("harness/packaging/tests/Examples.cs") + Read("checker/template/Tickets.cs"));

        var examples = Page.Split("```csharp").Skip(1).Select(rest => Squeeze(rest.Split("```")[0])).ToList();

        Assert.That(examples, Is.Not.Empty);
        Assert.That(examples.Where(example => !compiled.Contains(example, StringComparison.Ordinal)), Is.Empty);
    }

    [Test]
    public void Every_public_type_is_on_the_page_or_needed_by_one_that_is()
    {
        var words = Word().Matches(Page).Select(word => word.Value).ToHashSet();
        var exported = new[] { typeof(Verdict), typeof(ElastickvCluster) }
            .SelectMany(type => type.Assembly.GetExportedTypes()).ToHashSet();

        var waiting = new Stack<Type>(exported.Where(type => words.Contains(type.Name.Split('`')[0])));
        while (waiting.TryPop(out var type))
        {
            if (exported.Remove(type))
                ListNeededTypes(type).ForEach(waiting.Push);
        }

        Assert.That(exported, Is.Empty);
    }

    [TestCase("1", Verdict.Valid)]
    [TestCase("2", Verdict.Invalid)]
    [TestCase("[", null)]
    public async Task The_first_example_checks_a_history(string read, Verdict? expected)
    {
        using var folder = new TestFolder();
        var path = Path.Combine(folder.Path, "history.edn");
        await File.WriteAllTextAsync(path, $$"""
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value {{read}}}
            {:process 1, :type :invoke, :f :read, :value nil}

            """);

        Assert.That(await Examples.CheckHistoryAsync(path), Is.EqualTo(expected));
    }

    [Test]
    public void The_audit_example_finds_a_secret_only_if_it_is_on_the_disk([Values] bool isOnDisk)
    {
        using var folder = new TestFolder();
        var (kek, secret) = (SHA256.HashData([1]), SHA256.HashData([2]));
        File.WriteAllBytes(Path.Combine(folder.Path, "file"), isOnDisk ? secret : SHA256.HashData([3]));

        var results = Examples.AuditDisk(folder.Path, kek, secret);

        Assert.That(results.Any(result => result.Verdict == Verdict.Invalid), Is.EqualTo(isOnDisk));
    }

    private static List<Type> ListNeededTypes(Type type) =>
    [
        .. type.GetNestedTypes(),
        .. type.GetMembers().OfType<MethodBase>()
            .SelectMany(method => method.GetParameters().Select(parameter => parameter.ParameterType))
            .Concat(type.GetMethods().Select(method => method.ReturnType))
            .SelectMany(Unwrap),
    ];

    private static IEnumerable<Type> Unwrap(Type type) => type.HasElementType
        ? Unwrap(type.GetElementType()!)
        : type.GenericTypeArguments.SelectMany(Unwrap).Append(type);

    private static string Read(string file) => File.ReadAllText(Path.Combine(Checkout.Root, file));

    private static string Squeeze(string code) => SpaceOrComment().Replace(code, "");

    [GeneratedRegex(@"\s|//.*", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex SpaceOrComment();

    [GeneratedRegex(@"\w+", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Word();
}
