namespace Clustermgr.Sources.Hosts;

/// <summary>The processes of one service in one IDC, which a firewall usually treats alike.</summary>
public sealed record ServicePlace(string Service, string Idc);
