namespace Clustermgr.Collection;

public delegate void RequestObserver(in CompletedRequest request);
