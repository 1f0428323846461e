using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

/// <summary>A parsed and validated JSON scenario.</summary>
internal sealed partial class ScenarioFile
{
    /// <summary>Names that scenarios cannot have, because campaigns or the store use them.</summary>
    private static readonly string[] Reserved = ["all", "random", "swarm", "latest", "campaigns"];

    private readonly string _path;
    private readonly ScenarioDocument _document;
    private readonly Plan _plan;

    private ScenarioFile(string path, ScenarioDocument document)
    {
        (_path, _document) = (path, document);
        Name = document.Name ?? NotInName().Replace(Path.GetFileNameWithoutExtension(path), "-");
        if (!PlainName().IsMatch(Name) || Reserved.Contains(Name, StringComparer.Ordinal))
            throw new PlanException($"\"{Name}\" cannot be the name of a scenario: set \"name\" to another one, of letters, digits, '-', '_' and '.'.");
        _plan = CreatePlan(document);
        CheckExpectations(document, _plan.Settings.Workload);
    }

    public string Name { get; }

    public string? Description => _document.Description;

    /// <summary>The seed to use unless the user gives one; null for any.</summary>
    public ulong? Seed => _document.Seed;

    /// <summary>Checks whether a scenario argument is a <c>.json</c> or <c>.jsonc</c> path.</summary>
    public static bool IsPath(string name) => Path.GetExtension(name).ToUpperInvariant() is ".JSON" or ".JSONC";

    /// <exception cref="PlanException">The file cannot be read, or is not a scenario that this suite can run.</exception>
    public static ScenarioFile Read(string path) => Check(Load(path, () => ConfigFile.Read(path)));

    /// <inheritdoc cref="Read" path="/exception"/>
    public static ScenarioFile Parse(string text, string path) => Check(Load(path, () => ConfigFile.Parse(text, path)));

    /// <param name="seed">Seeds the clients.</param>
    /// <param name="given">What the command line adds: node options, a defect, and what known issues avoid.</param>
    /// <exception cref="PlanException">The steps need the encryption that was switched off.</exception>
    public Plan PlanOf(ulong seed, Overrides given)
    {
        var settings = given.ApplyTo(_plan.Settings);
        if (_document.Settings?["avoid"] is not null)
            settings = settings with { Avoid = _plan.Settings.Avoid };
        var common = Expectation.Always.RemoveAll(expectation => settings.Unencrypted && expectation.Checkers is [RolloutChecker.Title]);
        var card = new ScenarioCard(Name, [.. _document.Covers ?? []], [.. _document.Expect ?? [], .. common])
        {
            RequiresOverlaps = !_document.MayMissOverlaps && _plan.Steps.Any(step => step.When.During is not null),
        };
        var plan = _plan with { Seed = seed, Settings = settings, Scenario = _document.RandomPlan is null ? card : null };
        PlanValidator.Validate(plan, _path);
        return plan;
    }

    /// <summary>Validates the scenario by round-tripping its plan through the plan parser.</summary>
    private static ScenarioFile Check(ScenarioFile file)
    {
        PlanFile.Parse(PlanFile.Bytes(file._plan), file._path, FaultCatalogue.All);
        return file;
    }

    private static ScenarioFile Load(string path, Func<JsonNode?> read)
    {
        try
        {
            return new ScenarioFile(path, Parse(read()));
        }
        catch (JsonException exception)
        {
            throw new PlanException($"{path}: {PlanFile.Explain(exception)}", exception);
        }
        catch (PlanException exception)
        {
            throw new PlanException($"{path}: {exception.Message}", exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or InvalidOperationException)
        {
            throw new PlanException($"cannot read the scenario file {path}: {exception.Message}", exception);
        }
    }

    private static ScenarioDocument Parse(JsonNode? json)
    {
        if (json is not JsonObject root)
            throw new PlanException("it must be a JSON object with \"version\" and \"steps\".");
        if (root["steps"] is JsonArray steps && steps.Any(step => step is JsonObject fields && fields.ContainsKey("step")))
            throw new PlanException("it is a plan and not a scenario: run it with rollout --plan, or convert it with scenarios --export.");
        if (root["version"]?.ToString() != $"{ScenarioDocument.CurrentVersion}")
            throw new PlanException($"it must have \"version\": {ScenarioDocument.CurrentVersion}, the only version that this suite reads.");
        return ConfigFile.Bind<ScenarioDocument>(root);
    }

    private static Plan CreatePlan(ScenarioDocument document)
    {
        var given = document.Settings ?? [];
        var settings = ReadSettings(given);
        PlanLimits.Check(settings);
        if (document.Steps.Count == 0)
            throw new PlanException("it has no steps; add one, such as {\"wait\": {\"delay\": 5}}.");
        var steps = StepReader.Read(document.Steps, settings.Nodes);
        settings = settings with { Faults = PlanBuilder.ListFaults(steps) };
        if (document.RandomPlan is { } origin)
        {
            ScenarioNames.Require("required fault", origin.RequiredFaults, settings.Faults);
            settings = settings with { EveryPhase = true, NamedFaults = [.. origin.RequiredFaults] };
        }

        return new Plan { Version = Plan.CurrentVersion, Seed = document.Seed ?? 1, Settings = settings, Steps = steps };
    }

    private static PlanSettings ReadSettings(JsonObject given)
    {
        ScenarioNames.Require("setting", given.Select(item => item.Key), ScenarioNames.Settings.Select(property => property.Name));
        var merged = JsonSerializer.SerializeToNode(ScenarioSetup.Usual, ScenarioNames.Json)!.AsObject();
        foreach (var (name, value) in given)
        {
            if (value is null)
                merged.Remove(name);
            else
                merged[name] = value.DeepClone();
        }

        return ConfigFile.Bind<PlanSettings>(merged);
    }

    private static void CheckExpectations(ScenarioDocument document, string workload)
    {
        var expectations = document.Expect ?? [];
        if (document.RandomPlan is not null && expectations.Count > 0)
            throw new PlanException("a random plan has no expectations: remove \"expect\" or \"random-plan\".");
        ScenarioNames.Require("checker", expectations.SelectMany(expectation => expectation.Checkers), ScenarioNames.Checkers);
        if (expectations.Except(ScenarioNames.Checked(expectations, workload)).FirstOrDefault() is { } idle)
        {
            throw new PlanException($"nothing would check the expectation \"{idle.Text}\": name a checker that runs with the workload "
                + $"{workload} and that no earlier expectation names.");
        }
    }

    [GeneratedRegex(@"^[A-Za-z0-9_][A-Za-z0-9._-]{0,99}\z", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex PlainName();

    [GeneratedRegex("[^A-Za-z0-9._-]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex NotInName();
}
