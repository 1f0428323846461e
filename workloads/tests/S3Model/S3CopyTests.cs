using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.Tests.S3Model;

internal sealed class S3CopyTests
{
    [Test]
    public void The_first_copy_of_a_sequence_takes_an_object_that_exists_to_another_name()
    {
        using var mix = new Mix([.. WorkloadCatalogue.KindsToRun("s3-model")], 1, _ => null!);
        var copies = 0;
        for (var index = 0; index < 500; index++)
        {
            var next = mix.Next(new(index, 0, 0));
            mix.Completed(next, new Completion(OperationType.Fail, next.Value));
            if (next.Function != ServiceHistory.Sequence)
                continue;
            var requests = next.Value.Items!.Value.Select(ServiceSteps.Parse).ToList();
            if (requests.FindIndex(request => request.Operation == "CopyObject") is not (>= 0 and var at))
                continue;

            copies++;
            var (written, copy) = ($"{requests[0].ParseJson()["Key"]}", requests[at].ParseJson());
            Assert.That(requests[..at].Select(request => request.Operation), Is.EqualTo(["PutObject", "GetObject"]));
            Assert.That($"{copy["CopySource"]}", Is.EqualTo(written).And.Not.EqualTo($"{copy["Key"]}"));
        }

        Assert.That(copies, Is.AtLeast(10));
    }
}
