// A clock that advances only on request. The tests share this class with the simulator.
global using ManualClock = ClustermgrSimulator.ManualClock;
