using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Json;

internal sealed class JsonTextTests
{
    [TestCase("{", ExpectedResult = true)]
    [TestCase("{\"a\":{}", ExpectedResult = true)]
    [TestCase("{\"a\":{}}", ExpectedResult = false)]
    [TestCase("{?", ExpectedResult = false)]
    [TestCase("[", ExpectedResult = false)]
    public bool BreaksOff_is_true_for_a_valid_but_truncated_object(string text) => JsonText.IsTruncated(Utf8(text));

    [TestCase("""{"text":"a","text":null,"number":-1,"flag":true,"flag":false} """, ExpectedResult = "a null -1 True False")]
    [TestCase("""{"text":1}""", ExpectedResult = "\"text\" is not a string")]
    [TestCase("""{"number":1.5}""", ExpectedResult = "\"number\" is not a 64-bit integer")]
    [TestCase("""{"number":"1"}""", ExpectedResult = "\"number\" is not a 64-bit integer")]
    [TestCase("""{"flag":1}""", ExpectedResult = "\"flag\" is neither true nor false")]
    [TestCase("1", ExpectedResult = "the line is not a JSON object")]
    [TestCase("[?", ExpectedResult = "the line is not a JSON object")]
    public string Properties_are_read_by_their_type(string line)
    {
        var reader = new Utf8JsonReader(Utf8(line));
        var values = new List<object>();
        try
        {
            while (JsonText.NextProperty(ref reader))
            {
                var name = reader.GetString()!;
                reader.Read();
                values.Add(name switch
                {
                    "text" => JsonText.ReadOptionalText(ref reader, name) ?? "null",
                    "number" => JsonText.ReadInteger(ref reader, name),
                    _ => JsonText.ReadBoolean(ref reader, name),
                });
            }
            return Listed(values);
        }
        catch (FormatException exception)
        {
            return exception.Message;
        }
    }

    [TestCase(false, ExpectedResult = "[\"<é>\"]")]
    [TestCase(true, ExpectedResult = "[\n  \"<é>\"\n]")]
    public string JSON_output_does_not_escape_HTML_or_accented_characters(bool indented)
    {
        var bytes = new MemoryStream();
        using (var writer = new Utf8JsonWriter(bytes, indented ? JsonText.Indented : JsonText.Compact))
            JsonSerializer.Serialize(writer, new[] { "<é>" });
        return TextOf(bytes.ToArray());
    }
}
