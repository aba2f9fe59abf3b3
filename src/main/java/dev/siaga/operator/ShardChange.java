package dev.siaga.operator;

/** This shard has begun or ceased to be responsible for the resources of a namespace. */
public record ShardChange(String namespace, boolean responsible) {}
