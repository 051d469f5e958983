package dev.synod.deployment;

/**
 * A file.
 *
 * @param path relative, with slashes
 * @param text in UTF-8, with line feeds
 */
public record BuildFile(String path, String text) {}
