package dev.synod.review.application.operation;

import java.util.Map;
import java.util.Set;

/**
 * The class to which a table is mapped.
 *
 * @param key the field that is the primary key
 * @param fields the name of each field, by its column as in {@link Target.Rows}
 * @param tables the names that its table may have
 */
public record Entity(String key, Map<String, String> fields, Set<String> tables) {}
