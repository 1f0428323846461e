namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>Models of the user's own, with the template as one.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ModelAssemblyTests : IDisposable
{
    private static readonly string Template = typeof(TicketModel.Tickets).Assembly.Location;

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-model-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [TestCase("take 1, take 2, reset nil, take 1", 0)]
    [TestCase("take 1, take 1", 1)]
    public async Task The_template_model_gives_the_expected_exit_code(string operations, int expected)
    {
        var run = await CommandLineRun.OfAsync("check", "--model-assembly", Template, Write(operations));

        Assert.That(run.Code, Is.EqualTo(expected), run.Output);
    }

    [Test]
    public async Task A_violation_of_a_custom_model_is_explained() => Assert.That(
        (await CommandLineRun.OfAsync("check", "--model-assembly", Template, Write("take 1, take 2, reset nil, take 3"))).Output,
        Does.Contain("not linearizable").And.Contain("take 3"));

    [Test]
    public async Task A_model_exception_is_reported_in_one_line() =>
        (await CommandLineRun.OfAsync("check", "--model-assembly", typeof(Clumsy).Assembly.Location, "--model", "clumsy", Write("take 1"))).IsBadInput("the model clumsy failed on");

    [Test]
    public async Task An_assembly_without_a_model_is_bad_input() =>
        (await CommandLineRun.OfAsync("check", "--model-assembly", typeof(Assert).Assembly.Location, Write("take 1"))).IsBadInput("contains no model");

    [Test]
    public async Task A_file_that_is_no_assembly_is_bad_input()
    {
        var history = Write("take 1");
        (await CommandLineRun.OfAsync("check", "--model-assembly", history, history)).IsBadInput("is not a model assembly");
    }

    [Test]
    public async Task Neither_model_nor_assembly_is_bad_input() => (await CommandLineRun.OfAsync("check", Write("take 1"))).IsBadInput("--model is missing");

    private string Write(string operations)
    {
        var path = Path.Combine(_folder, "history.edn");
        File.WriteAllLines(path, operations.Split(", ").SelectMany(operation => operation.Split(' ') is [var function, var value]
            ? new[] { $"{{:process 0 :type :invoke :f :{function} :value nil}}", $"{{:process 0 :type :ok :f :{function} :value {value}}}" }
            : []));
        return path;
    }
}
