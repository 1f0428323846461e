using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class OperationJsonTests
{
    [TestCase("true", "true")]
    [TestCase("false", "false")]
    [TestCase("1.50", "1.5")]
    [TestCase("1e999", "1e999")]
    [TestCase("9007199254740992.0", "9007199254740992")]
    [TestCase("-1e30", "-1E+30")]
    [TestCase("123456789012345678901", "123456789012345678901")]
    public void Booleans_and_numbers_that_are_not_surely_whole_are_words(string json, string word) =>
        Assert.That(Read(json), Is.EqualTo(OperationValue.Of(new Word(word))));

    [TestCase("1.0", "1")]
    [TestCase("-2E3", "-2000")]
    [TestCase("9007199254740991.0", "9007199254740991")]
    [TestCase("""[{"a":1,"b":{}},null]""", """[[["a" 1] ["b" []]] nil]""")]
    public void Whole_numbers_are_numbers_and_objects_are_pairs(string json, string value) => Assert.That(Read(json), Is.EqualTo(OperationValue.Parse(value)));

    [Test]
    public void Words_that_are_not_JSON_literals_are_written_quoted() => Assert.That(Written("[true 1.5 :a 1.5M nil]"), Is.EqualTo("""[true,1.5,":a","1.5M",null]"""));

    private static string Written(string value)
    {
        var text = new MemoryStream();
        using (var json = new Utf8JsonWriter(text, JsonText.Compact))
            OperationJson.WriteValue(json, OperationValue.Parse(value));
        return Encoding.UTF8.GetString(text.ToArray());
    }

    private static OperationValue Read(string json)
    {
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(json));
        reader.Read();
        return OperationJson.ReadValue(ref reader);
    }
}
