namespace Clustermgr.Sources.Services;

public sealed record ServiceCount(string Service, string Idc, int Online, int Offline);
