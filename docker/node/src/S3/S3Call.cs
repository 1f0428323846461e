using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.S3;

/// <summary>Has the leader carry out an operation, whose parameters are written as a query.</summary>
internal delegate Task<InnerAnswer> S3Call(string operation, byte[] parameters, byte[] body);
