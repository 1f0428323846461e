namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>The response to an <see cref="HttpCall"/>, with its whole body.</summary>
internal sealed record HttpAnswer(HttpResponseMessage Response, byte[] Body) : IDisposable
{
    public void Dispose() => Response.Dispose();
}
