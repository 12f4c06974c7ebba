package dev.ordeal.agent.policy.model;

/** Decides what an agent does. Pure: the same observation gives the same decision. */
public interface Policy {
  Decision decide(Observation seen);
}
