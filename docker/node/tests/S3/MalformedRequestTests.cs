using System.Text;
using Elastickv.Node.Hosting;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Replicated;
using Elastickv.Node.Tests.Redis;
using Google.Protobuf;

namespace Elastickv.Node.Tests.S3;

/// <summary>An exception while an entry is applied halts every replica: no request may cause one, whatever is in it.</summary>
public sealed class MalformedRequestTests
{
    private const string Parts = "<CompleteMultipartUpload><Part><ETag>\"9dd4e461268c8034f5c8564e155c67a6\"</ETag><PartNumber>1</PartNumber></Part></CompleteMultipartUpload>";

    private static readonly (string Operation, string Parameters, string Body)[] Requests =
    [
        ("CreateBucket", "?bucket=one", ""),
        ("PutObject", "?bucket=one&key=a%2Fb&content-type=text%2Fplain", "x"),
        ("CreateMultipartUpload", "?bucket=one&key=m&uploads=", ""),
        ("UploadPart", "?bucket=one&key=m&partNumber=1&uploadId=", "x"),
        ("CompleteMultipartUpload", "?bucket=one&key=m&uploadId=", Parts),
        ("DeleteObject", "?bucket=one&key=a%2Fb", ""),
    ];

    [Test]
    public void No_request_makes_a_replica_halt()
    {
        const int Rounds = 20_000;
        var random = new Random(1);
        var store = new InMemoryStore();
        using var executor = new CommandExecutor(RespLimits.Default, FrontEndCommands.All);
        string[] pieces =
        [
            "%00",
            "%FF",
            "%ED%A0%80",
            "%0A",
            "&",
            "=",
            "?",
            "é",
            "\0",
            "<",
            "</Part>",
            "<!DOCTYPE a [<!ENTITY b \"c\">]>",
            "&b;",
            "-1",
            "99999999999",
            "key=",
            "bucket=one",
            "\"",
            "\n",
        ];
        var done = new HashSet<string>();
        string upload = "";
        for (int round = 0; round < Rounds; round++)
        {
            (string operation, string parameters, string body) = Requests[round % Requests.Length];
            string reply = Execute(executor, store, operation, Change(parameters.Replace("uploadId=", "uploadId=" + upload, StringComparison.Ordinal)), Change(body));
            Assert.That(reply, Does.StartWith("$").Or.Match("^-S3 [45][0-9][0-9] [A-Za-z0-9]+ "), $"{operation} {parameters} {body}");
            if (reply[0] == '$')
                done.Add(operation);
            if (reply.Split("<UploadId>") is [_, var rest])
                upload = rest.Split('<')[0];
        }

        Assert.That(done, Is.EquivalentTo(Requests.Select(request => request.Operation)));

        string Change(string text)
        {
            var changed = new StringBuilder(text);
            for (int change = random.Next(3); change > 0; change--)
            {
                int place = random.Next(changed.Length + 1);
                changed.Remove(place, Math.Min(random.Next(4), changed.Length - place)).Insert(place, pieces[random.Next(pieces.Length)]);
            }

            return changed.ToString();
        }
    }

    private static string Execute(CommandExecutor executor, InMemoryStore store, params string[] words)
    {
        var command = new Command { Args = { ByteString.CopyFromUtf8("!s3|write") } };
        command.Args.AddRange(words.Select(ByteString.CopyFromUtf8));
        return Encoding.UTF8.GetString(executor.Execute(new Request { Timestamp = 1UL << 40, Commands = { command } }, store).Span);
    }
}
