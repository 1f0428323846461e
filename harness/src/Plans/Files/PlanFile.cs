using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Files;

/// <summary>Reads and writes <c>plan.json</c>. Unknown fields are errors.</summary>
internal static class PlanFile
{
    /// <summary>The maximum plan file size, far above any realistic plan.</summary>
    private const int MaxBytes = 4 << 20;

    private static readonly JsonSerializerOptions Writing = Options([]);

    /// <summary>The options for each fault catalogue. Preparing them costs far more than reading a plan.</summary>
    private static readonly ConcurrentDictionary<ImmutableArray<Fault>, JsonSerializerOptions> Reading = [];

    /// <param name="faults">The fault catalogue.</param>
    /// <exception cref="PlanException">The file cannot be read, or is not a plan that this suite can run.</exception>
    public static Plan Read(string path, ImmutableArray<Fault> faults) => Parse(ReadBytes(path), path, faults);

    /// <param name="path">The source name for error messages.</param>
    /// <param name="faults">The fault catalogue.</param>
    /// <exception cref="PlanException">It is not a plan that this suite can run.</exception>
    public static Plan Parse(ReadOnlySpan<byte> json, string path, ImmutableArray<Fault> faults)
    {
        var plan = Parse(json, path, Reading.GetOrAdd(faults, Options));
        PlanValidator.Validate(plan, path);
        try
        {
            foreach (var avoidance in plan.Settings.Avoid)
                AvoidanceValidator.Validate(avoidance, faults);
        }
        catch (PlanException exception)
        {
            throw new PlanException($"{path}: {exception.Message}", exception);
        }

        return plan;
    }

    public static void Write(Plan plan, string path) => File.WriteAllBytes(path, Bytes(plan));

    public static byte[] Bytes(Plan plan) => JsonSerializer.SerializeToUtf8Bytes(WithFittingVersion(plan), Writing);

    /// <summary>Rephrases a deserialization error in terms of the plan file's fields.</summary>
    public static string Explain(JsonException exception) => PlanJsonError.Explain(exception);

    /// <summary>Upgrades an old plan's version number if it uses settings introduced in version 4.</summary>
    private static Plan WithFittingVersion(Plan plan) =>
        plan.Settings is { Unencrypted: false, Avoid.IsEmpty: true, NodeArgs.IsEmpty: true, NodeEnv.IsEmpty: true }
            and { Groups: null, KekService: null, Upgrades: false, KeysInScope: false, Dense: false }
            and { NodeSettings.IsEmpty: true, Races.IsEmpty: true, Features.IsEmpty: true }
            ? plan
            : plan with { Version = Math.Max(plan.Version, Plan.CurrentVersion) };

    /// <summary>
    /// Omits empty optional lists from the serialized settings, so that an old plan is written unchanged.
    /// </summary>
    private static void OmitEmptySettings(JsonTypeInfo type)
    {
        if (type.Type != typeof(PlanSettings) && type.Type != typeof(Avoidance) && type.Type != typeof(SettingRow))
            return;
        foreach (var property in type.Properties.Where(property => !property.IsRequired && property.Get is not null))
        {
            if (property.PropertyType.IsAssignableTo(typeof(System.Collections.ICollection)))
                property.ShouldSerialize = (_, value) => value is System.Collections.ICollection { Count: > 0 };
        }
    }

    /// <summary>Creates the serializer options for plan and scenario files.</summary>
    public static JsonSerializerOptions Options(ImmutableArray<Fault> faults) => new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        AllowOutOfOrderMetadataProperties = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        AllowDuplicateProperties = false,
        AllowTrailingCommas = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        IgnoreReadOnlyProperties = true,
        WriteIndented = true,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { OmitEmptySettings } },
        Converters = { new FaultConverter(faults), new SecondsConverter(), new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false) },
    };

    /// <summary>Returns the plan without the <see cref="RemovedNames"/>; null if it has none.</summary>
    private static JsonNode? FindMigrated(ReadOnlySpan<byte> json, JsonSerializerOptions options)
    {
        try
        {
            var root = JsonSerializer.Deserialize<JsonNode>(json, options);
            return RemovedNames.Migrate(root) is [] ? null : root;
        }
        catch (Exception failure) when (failure is ArgumentException or InvalidOperationException)
        {
            // A field is given twice or is no text, which reading the plan reports.
            return null;
        }
    }

    private static Plan Parse(ReadOnlySpan<byte> json, string source, JsonSerializerOptions options)
    {
        try
        {
            json = json.StartsWith(Encoding.UTF8.Preamble) ? json[Encoding.UTF8.Preamble.Length..] : json;

            // The text is preferred, since only its errors have a line.
            var plan = FindMigrated(json, options) is { } migrated
                ? migrated.Deserialize<Plan>(options)
                : JsonSerializer.Deserialize<Plan>(json, options);
            return plan ?? throw new PlanException($"{source}: is null and not a plan.");
        }
        catch (Exception exception) when (exception is JsonException or NotSupportedException && IsScenario(json))
        {
            throw new PlanException(
                $"{source}: this is a scenario, not a plan. Run it with the command scenario, or check it with "
                    + "scenario --dry-run.",
                exception);
        }
        catch (NotSupportedException exception)
        {
            throw new PlanException($"{source}: a step lacks the field \"step\", which names its type. Add it.", exception);
        }
        catch (JsonException exception)
        {
            var line = exception.LineNumber is { } number ? $", line {number + 1}" : "";
            throw new PlanException($"{source}{line}: {PlanJsonError.Explain(exception)} Correct the file, or make a new plan from a seed.", exception);
        }
    }

    /// <summary>
    /// Checks whether the JSON is a scenario instead of a plan: none of its steps has <c>step</c> or <c>when</c>.
    /// </summary>
    private static bool IsScenario(ReadOnlySpan<byte> json)
    {
        var syntax = new JsonDocumentOptions
        {
            AllowTrailingCommas = true,
            AllowDuplicateProperties = false,
            CommentHandling = JsonCommentHandling.Skip,
        };
        try
        {
            return JsonNode.Parse(json, documentOptions: syntax) is JsonObject root
                && root["steps"] is JsonArray { Count: > 0 } steps
                && steps.All(step => step is JsonObject fields && !fields.ContainsKey("step") && !fields.ContainsKey("when"));
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return false;
        }
    }

    private static byte[] ReadBytes(string path)
    {
        if (Directory.Exists(path))
            throw new PlanException($"{path}: is a folder. Name the plan.json of a run.");
        try
        {
            using var stream = File.OpenRead(path);
            if (stream.Length > MaxBytes)
                throw new PlanException($"{path}: is larger than {MaxBytes >> 20} MiB and cannot be a plan. Name the plan.json of a run.");
            var bytes = new byte[stream.Length];
            stream.ReadExactly(bytes);
            return bytes;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new PlanException($"{path}: cannot be read: {exception.Message} Name the plan.json of a run.", exception);
        }
    }
}
