using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters.Schemas;
using Elastickv.Proto;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using FieldKind = Google.Protobuf.Reflection.FieldDescriptorProto.Types.Type;

namespace Elastickv.Jepsen.Harness.Clusters.Features;

/// <summary>A feature's method as a build describes it.</summary>
/// <remarks>
/// Fields are found by name and checked for their type, never by number. If one that is needed or declared is missing,
/// <see cref="FindMismatch"/> says so, and the method must not be called.
/// </remarks>
/// <param name="role">Which of the feature's methods it is.</param>
internal sealed class FeatureMethod(Declaration names, string role, ProtoJson schema)
{
    /// <summary>The name for <see cref="Role.Finished"/> if the call returns only when the work is done.</summary>
    private const string OnReturn = "on-return";

    private static readonly string[] Asked = [Role.Key, Role.Purpose, Role.Rate, Role.Proposer, Role.Epoch];
    private static readonly string[] Answered = [Role.Finished, Role.Rewritten, Role.Error];

    /// <summary>The method, as <c>Service.Method</c>.</summary>
    public string Name { get; } = names.FindMethod(role)!;

    public bool IsDescribed => schema.Methods.ContainsKey(Name);

    private MethodDescriptorProto Method => schema.Methods[Name];

    private bool ReportsProgress =>
        names.Feature == Feature.Rewrite && names.Declares(Role.Status) == (role == Role.Status);

    public bool Takes(string field) => FindField(field) is not null;

    /// <summary>
    /// Says why the method cannot be used, with the declaration that would probably fit. Null if it can be used.
    /// </summary>
    public (string Problem, Declaration Guess)? FindMismatch()
    {
        if (!IsDescribed)
            return ($"the node's gRPC reflection does not describe {Name}", names);
        var fields = (role == Role.Call ? Asked : []).Concat(ReportsProgress ? Answered : []);
        if (fields.FirstOrDefault(field => IsNeeded(field) && !Takes(field)) is { } missing)
        {
            var fitting = ListFields(missing).Where(field => Fits(missing, field)).ToList();
            var guess = fitting.Find(field => missing == Role.Key && Mentions(field, "dek", "key"))
                ?? fitting.Find(field => missing == Role.Finished && Mentions(field, "done", "complete", "finish"));
            var all = string.Join(", ", ListFields(missing).Select(field => field.Name).DefaultIfEmpty("none"));
            return (
                $"the {(Asked.Contains(missing) ? "request" : "reply")} of {Name} has no field {names[missing]} of a "
                    + $"type that fits the role {missing} (its fields: {all})",
                names.With(missing, guess?.Name ?? "FIELD"));
        }

        try
        {
            CreateRequest(new JsonObject());
            return null;
        }
        catch (FormatException wrong)
        {
            return ($"the request of {Name} cannot be made: {wrong.Message}", names);
        }
    }

    /// <summary>Encodes the values of those roles for which the request has a field.</summary>
    /// <param name="values">Numbers by role. The purpose is <c>storage</c> or <c>raft</c>.</param>
    public byte[] CreateRequest(JsonObject values)
    {
        var request = new JsonObject();
        foreach (var (field, value) in values.Where(one => Takes(one.Key)))
            request[names[field]!] = Convert(FindField(field)!, $"{value}");
        foreach (var words in names.ListDeclared(Role.Send).Where(_ => role == Role.Call).Select(one => one.Split(':')))
        {
            var field = schema.ListFields(Method.InputType).FirstOrDefault(one => one.Name == words[0]);
            request[words[0]] = field is null ? words[1] : Convert(field, words[1]);
        }

        return schema.Encode(Method.InputType, request);
    }

    /// <exception cref="InvalidProtocolBufferException">The reply is malformed.</exception>
    public RewriteValuesResponse ReadProgress(byte[] reply)
    {
        var json = schema.AddDefaults(Method.OutputType, schema.Decode(Method.OutputType, ByteString.CopyFrom(reply)));
        var end = names[Role.Finished]!.Split(':') is [_, var value] ? value : "true";
        return new RewriteValuesResponse
        {
            Finished = FindField(Role.Finished) is not { } field || Read(Role.Finished) == Convert(field, end),
            Rewritten = ulong.TryParse(Read(Role.Rewritten), out var count) ? count : 0,
            Error = Read(Role.Error),
        };

        string Read(string field) => FindField(field) is { } found ? $"{json[found.Name]}" : "";
    }

    private static bool Mentions(FieldDescriptorProto field, params string[] words) =>
        words.Any(word => field.Name.Contains(word, StringComparison.OrdinalIgnoreCase));

    private static bool IsInteger(FieldDescriptorProto field) =>
        field.Type is FieldKind.Uint32 or FieldKind.Uint64 or FieldKind.Int32 or FieldKind.Int64;

    private bool IsNeeded(string field) => field switch
    {
        Role.Finished => names[field] != OnReturn,
        _ => names.Declares(field) || (field == Role.Key && names.Feature == Feature.Retire),
    };

    private IEnumerable<FieldDescriptorProto> ListFields(string field) =>
        schema.ListFields(Asked.Contains(field) ? Method.InputType : Method.OutputType);

    private FieldDescriptorProto? FindField(string field) =>
        ListFields(field).FirstOrDefault(one => one.Name == names[field]?.Split(':')[0] && Fits(field, one));

    private bool Fits(string field, FieldDescriptorProto found) =>
        found.Label != FieldDescriptorProto.Types.Label.Repeated && (field, names[field]!.Split(':')) switch
        {
            (Role.Finished, [_, var value]) => found.Type switch
            {
                FieldKind.Bool => value is "true" or "false",
                FieldKind.String => true,
                _ => (IsInteger(found) || found.Type == FieldKind.Enum) && long.TryParse(Convert(found, value), out _),
            },
            (Role.Finished, _) => found.Type == FieldKind.Bool,
            (Role.Error, _) => found.Type == FieldKind.String,
            (Role.Purpose, _) => found.Type == FieldKind.String || Convert(found, "storage") != "storage",
            _ => IsInteger(found),
        };

    /// <summary>Replaces the name of an enum's value, or its last words, by the number.</summary>
    private string Convert(FieldDescriptorProto field, string value) =>
        schema.ListValues(field.TypeName)
            .Where(one => $"_{one.Name}".EndsWith($"_{value}", StringComparison.OrdinalIgnoreCase))
            .MinBy(one => one.Name.Length) is { } found
            ? $"{found.Number}"
            : value;
}
