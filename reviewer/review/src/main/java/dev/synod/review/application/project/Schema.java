package dev.synod.review.application.project;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the resources of a service say about its database.
 *
 * @param uniqueKeys for each table or collection that a migration or script creates, the columns of
 *     each primary key, unique constraint, unique index and exclusion constraint; all in lower
 *     case, without schemas and quotes
 * @param statements the SQL of MyBatis XML mappers without tags, by {@code namespace.id}
 * @param transactional the pointcuts of the XML files that have a transaction advice
 */
public record Schema(
    Map<String, List<Set<String>>> uniqueKeys,
    Map<String, String> statements,
    List<String> transactional) {}
