/**
 * Reads and writes YAML documents. {@link dev.synod.design.document.YamlReader} parses text to
 * {@link dev.synod.design.document.YamlNode nodes} with line and column, {@code SchemaCheck} checks
 * them against a {@link dev.synod.design.document.Schema}, and {@link
 * dev.synod.design.document.RecordCodec} converts them to records and back.
 *
 * <p>Input is not trusted. Reading returns a document or throws one {@link
 * dev.synod.design.document.DocumentException}, which names the file, the line, the column, what
 * was found and what was expected. Limits: {@value
 * dev.synod.design.document.YamlReader#MAXIMUM_BYTES} bytes, {@value
 * dev.synod.design.document.YamlReader#MAXIMUM_DEPTH} levels. Anchors, aliases, tags and several
 * documents in a file are refused.
 *
 * <p>A schema is a JSON Schema (2020-12) in the subset of keywords that {@link
 * dev.synod.design.document.Schema} lists, so that one file is the rule for the reader, for editors
 * and for the reference pages.
 */
@NullMarked
package dev.synod.design.document;

import org.jspecify.annotations.NullMarked;
