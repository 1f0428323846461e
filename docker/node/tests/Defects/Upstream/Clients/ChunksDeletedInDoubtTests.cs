using Amazon.S3;
using Amazon.S3.Model;
using Elastickv.Node.Defects;
using Elastickv.Node.Logging;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.S3;
using Elastickv.Node.Tests.S3;

namespace Elastickv.Node.Tests.Defects.Upstream.Clients;

[Category("Slow")]
public sealed class ChunksDeletedInDoubtTests
{
    [Test]
    public async Task An_indeterminate_put_destroys_the_object_only_if_it_committed([Values] bool commits)
    {
        await using var fixture = await S3Fixture.StartAsync();
        await fixture.PutAsync("o", "old");
        var log = new NodeLog(TextWriter.Null, TimeProvider.System);
        var planted = DefectCatalogue.Plant(["U-65"]);
        var client = await fixture.ServeAsync(fixture.Redis, call => planted.S3(Depose(call), log));

        await Assert.ThrowsAsync<AmazonS3Exception>(() => client.PutObjectAsync(new PutObjectRequest
        {
            BucketName = S3Fixture.Bucket,
            Key = "o",
            ContentBody = "new",
            UseChunkEncoding = false,
        }));

        if (commits)
            await Assert.ThrowsAsync<HttpIOException>(() => fixture.GetAsync("o"));
        else
            Assert.That(await fixture.GetAsync("o"), Is.EqualTo("old"));
        await fixture.PutAsync("o", "next");
        Assert.That(await fixture.GetAsync("o"), Is.EqualTo("next"));

        S3Call Depose(S3Call call) => async (operation, parameters, body) =>
        {
            if (operation != "PutObject")
                return await call(operation, parameters, body);
            if (commits)
                await call(operation, parameters, body);
            return new InnerAnswer(InnerEnd.Unknown, default, ErrorReplies.NotLeading);
        };
    }
}
