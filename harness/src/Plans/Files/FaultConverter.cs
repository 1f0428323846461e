using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Files;

/// <summary>Serializes a fault as an object with its parameters and its name in <c>kind</c>.</summary>
/// <param name="faults">Every fault that can be read.</param>
internal sealed class FaultConverter(ImmutableArray<Fault> faults) : JsonConverter<Fault>
{
    private const string Name = "kind";

    public override Fault Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var parameters = JsonSerializer.Deserialize<JsonObject>(ref reader, options)!;
        if (!parameters.Remove(Name, out var name) || name is null)
            throw new JsonException($"it lacks {Name}.");
        try
        {
            return (Fault)parameters.Deserialize(faults.Named($"{name}").GetType(), options)!;
        }
        catch (JsonException exception)
        {
            throw new JsonException(PlanJsonError.Explain(exception), exception);
        }
        catch (PlanException exception)
        {
            throw new JsonException(exception.Message, exception);
        }
    }

    public override void Write(Utf8JsonWriter writer, Fault value, JsonSerializerOptions options)
    {
        var fault = (JsonObject)JsonSerializer.SerializeToNode(value, value.GetType(), options)!;
        fault.Insert(0, Name, value.Name);
        fault.WriteTo(writer, options);
    }
}
