using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Features;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Features;

[TestFixture]
internal sealed class FeatureSurveyTests
{
    [Test]
    public void A_build_without_the_features_is_asked_for_nothing(
        [Values("raftId", "kekFileAllowGroupRead", "kekLegacyFormat")] string flag)
    {
        var survey = Take([], ["kekFile", flag], "RotateDEK()", "GetSidecarState()");

        Assert.That(survey.Expected, Is.Empty);
        Assert.That(survey.Hints, Is.Empty);
    }

    [TestCase("rewrap call=RewrapDeks previous-kek=kekPrevFile", "kekPrevFile", "RewrapDeks()", "CheckKEK()")]
    [TestCase("rewrap call=RewrapDeks next-kek=kekUpcomingFile", "kekUpcomingFile", "RewrapDeks()")]
    [TestCase("rewrap call=RotateKEK next-kek=newKekFile", "newKekFile", "RotateKEK()")]
    [TestCase("retire call=RetireKey key=key_id", "", "RetireKey(uint64 term, uint32 key_id)", "GetDEKUsage()")]
    [TestCase("retire call=UnloadDEK", "", "UnloadDEK(uint32 dek_id)")]
    [TestCase("rewrite call=Reencrypt finished=done", "", "Reencrypt() bool throttled, bool done")]
    [TestCase(
        "rewrite call=StartRewrite status=GetRewriteStatus", "", "StartRewrite()", "GetRewriteStatus() bool finished")]
    [TestCase("write-budget flag=encryptionMaxWrites", "encryptionMaxWrites")]
    public void Similar_names_give_the_line_that_makes_the_feature_usable(
        string line, string flag, params string[] methods)
    {
        var feature = Declaration.Parse(line).Feature;

        var (before, after) = (Take([], [flag], methods), Take([line], [flag], methods));

        Assert.That(before.Lacks[feature], Does.Contain($"\"features\": [\"{line}\"]"));
        Assert.That(before.Hints.Values, Is.Not.Empty.And.All.Contain(line));
        Assert.That(after.Expected, Is.EqualTo([feature]));
        Assert.That(after.Broken, Is.Empty);
        Assert.That(after.Hints, Is.Empty);
    }

    [Test]
    public void An_unknown_call_is_named_unless_it_only_reads() => Assert.That(
        Take([], [], "Forget(uint32 id)", "GetUsage()").Hints.Select(hint => $"{hint.Key}: {hint.Value}"),
        Has.Exactly(1).Items.And.One.StartsWith("EncryptionAdmin.Forget: ").And.One.Contain("retire call=Forget"));

    [Test]
    public void A_call_of_another_service_is_not_offered_as_a_feature()
    {
        var schema = OtherBuild.CreateSchema("RetireSourceBracket()");
        var method = schema.Methods.Single();
        schema.Methods.Remove(method.Key);
        schema.Methods.Add("MigrationV4.RetireSourceBracket", method.Value);

        Assert.That(FeatureSurvey.Take(FeatureSet.None, ImmutableHashSet<string>.Empty, [], schema).Hints, Is.Empty);
    }

    [TestCase("rewrite", "RewriteValues() uint64 examined, uint64 rewritten", "rewrite finished=FIELD")]
    [TestCase("rewrite", "RewriteValues() uint64 finished, bool complete", "rewrite finished=complete")]
    [TestCase("rewrite", "RewriteValues() bool[] finished", "rewrite finished=FIELD")]
    [TestCase("rewrite finished=state:OVER", "RewriteValues() State state", "no field state:OVER")]
    [TestCase("rewrite rewritten=ids", "RewriteValues() bool finished, uint32[] ids", "no field ids")]
    [TestCase("retire", "RetireDEK(uint32 key_id)", "retire key=key_id")]
    [TestCase("retire", "RetireDEK(string dek_id)", "retire key=FIELD")]
    [TestCase("retire send=force:true", "RetireDEK(uint32 dek_id)", "there is no field force")]
    [TestCase("retire call=RetireKy", "RetireKey(uint32 dek_id)", "retire call=RetireKey")]
    [TestCase("rewrap next-kek=kekNew", "RewrapDEKs()", "no --kekNew")]
    public void A_feature_that_does_not_fit_is_expected_but_not_used(string line, string method, string remedy)
    {
        var survey = Take([line], [], method);

        Assert.That(survey.Broken.Select(feature => survey.Lacks[feature]), Has.One.Contain(remedy));
    }

    [Test]
    public void A_call_with_the_usual_name_and_other_fields_needs_a_declaration() =>
        Assert.That(Take([], [], "RewriteValues() bool done").Broken, Is.EqualTo([Feature.Rewrite]));

    private static FeatureSurvey Take(ImmutableArray<string> lines, string[] flags, params string[] methods)
    {
        var (features, schema) = (FeatureSet.Parse(lines), OtherBuild.CreateSchema(methods));

        // The reference node's server ignores the case of a method's name.
        var found = Feature.All.Where(one =>
            schema.Methods.Keys.Contains(features[one].FindMethod(Role.Call), StringComparer.OrdinalIgnoreCase));
        return FeatureSurvey.Take(features, features.ToUsualFlags([.. flags]), [.. found], schema);
    }
}
