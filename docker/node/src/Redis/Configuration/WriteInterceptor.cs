namespace Elastickv.Node.Redis.Configuration;

/// <summary>Sees a client's write at the leader. Returns its reply in RESP2, or null to have it run as usual.</summary>
internal delegate Task<byte[]?> WriteInterceptor(Replicated.Request request, CancellationToken cancellationToken);
