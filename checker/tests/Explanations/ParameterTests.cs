using System.Text.Json;
using Elastickv.Jepsen.Checker.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>An entry that would accept everything, or nothing, is refused with the name of its field.</summary>
internal sealed class ParameterTests
{
    private static readonly JsonSerializerOptions Json =
        new() { PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower };

    [TestCase("findings", "'signature':['s'],'at-most':1", null)]
    [TestCase("findings", "'signature':[]", "lacks its 'signature'")]
    [TestCase("findings", "'signature':['s',' ']", "'signature' has an empty item")]
    [TestCase("findings", "'signature':['s'],'at-most':0", "'at-most' must")]
    [TestCase("findings", "'signature':['s'],'message':'.*'", "'message' matches every")]
    [TestCase("findings", "'signature':['s'],'key':'('", "'key' is not a usable")]
    [TestCase("findings", "'signature':['s'],'file':'[[:x:]]'", "'file' is not a usable regular expression: [:x:]")]
    [TestCase("node-down", "'panic-in':['kv.f']", null)]
    [TestCase("node-down", "'error':'x'", null)]
    [TestCase("node-down", "'panic-in':[]", "lacks its 'signature'")]
    [TestCase("node-down", "'panic-in':['']", "'panic-in' has")]
    [TestCase("node-down", "'error':''", "'error' matches")]
    [TestCase("node-down", "'error':'x','signature':['']", "'signature' has")]
    [TestCase("failures", "'error':''", "'error' matches")]
    [TestCase("failures", "'error':'x','commands':['']", "'commands' has")]
    [TestCase("failures", "'error':'x','shown-by':{'event':'log'}", "belong together")]
    [TestCase("lawful-error", "'error':'','means':'busy'", "'error' matches")]
    [TestCase("replayed-bootstrap", "'refusal':['']", "'refusal' has")]
    [TestCase("missing-keys", "'when':{'event':'fault','name':['k*']}", null)]
    [TestCase("missing-keys", "'when':{'event':'start','name':['restart']}", null)]
    [TestCase("missing-keys", "'when':{'event':'log','line':'x','name':['any']}", null)]
    [TestCase("missing-keys", "'when':{'event':'fault','name':['Kill']}", "name Kill; valid names are kill, pause")]
    [TestCase("missing-keys", "'when':{'event':'start','name':['kill']}", "unknown name kill")]
    [TestCase("missing-keys", "'when':{'event':'start','line':'x'}", "belong together")]
    [TestCase("missing-keys", "'when':{'event':'log','line':''}", "'line' matches")]
    [TestCase("missing-keys", "'when':{'event':'step','name':['']}", "'name' has")]
    [TestCase("missing-keys", "'when':{'event':'step','until':{'event':'start','error':''}}", "'error' matches")]
    [TestCase("missing-keys", "'when':{'event':'step','during':{'event':'start','seconds':-1}}", "'seconds' must")]
    [TestCase(null, "'operation':'x','commands':['GET']", null)]
    [TestCase(null, "'when':{'event':'step'},'no-write-since':{'event':'step'}", null)]
    [TestCase(null, "", "takes either")]
    [TestCase(null, "'operation':'x','when':{'event':'step'}", "takes either")]
    [TestCase(null, "'operation':'x','commands':['']", "'commands' has")]
    [TestCase(null, "'operation':''", "'operation' matches")]
    [TestCase(null, "'when':{'event':'step'},'commands':['GET']", "need its 'operation'")]
    [TestCase(null, "'when':{'event':'step'},'no-write-since':{'event':'log'}", "belong together")]
    public void Explanation_and_attempt_parameters_are_validated(string? kind, string fields, string? error)
    {
        Assert.That(
            Validate,
            error is null ? Throws.Nothing : Throws.TypeOf<FormatException>().With.Message.Contains(Quote(error)));

        void Validate()
        {
            if (kind is null)
                JsonSerializer.Deserialize<IssueTry>(Quote($"{{{fields}}}"), Json)!.Validate(NamesOf);
            else
                JsonSerializer.Deserialize<IssueExplanation>(Quote($"{{'kind':'{kind}',{fields}}}"), Json)!.Validate(
                    NamesOf);
        }
    }

    private static string Quote(string text) => text.Replace('\'', '"');

    private static string[] NamesOf(TriggerEvent kind) => kind == TriggerEvent.Fault ? ["kill", "pause"] : [];
}
