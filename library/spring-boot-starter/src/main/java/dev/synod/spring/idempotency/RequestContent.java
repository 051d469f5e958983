package dev.synod.spring.idempotency;

import dev.synod.patterns.store.Bytes;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.Part;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * The content of a request, which is read before the endpoint and can be read again by it.
 *
 * @param bytes the bytes by which requests are compared
 * @param request the request for the endpoint
 */
record RequestContent(Bytes bytes, HttpServletRequest request) {

  /** The content of a request that is not compared; only its endpoint reads it. */
  static RequestContent unread(HttpServletRequest request) {
    return new RequestContent(Bytes.EMPTY, request);
  }

  /** Reads no more than one byte over the limit: then the request is refused anyway. */
  static RequestContent read(HttpServletRequest request, int limit)
      throws IOException, ServletException {
    String type = String.valueOf(request.getContentType());
    if (type.startsWith("application/x-www-form-urlencoded") || type.startsWith("multipart/")) {
      return new RequestContent(Bytes.of(form(request, type, limit)), request);
    }
    byte[] body = request.getInputStream().readNBytes(limit + 1);
    return new RequestContent(Bytes.of(body), new BufferedRequest(request, body));
  }

  /** The bytes of a form, whose parameters the server has already parsed. */
  private static byte[] form(HttpServletRequest request, String type, int limit)
      throws IOException, ServletException {
    ByteArrayOutputStream form = new ByteArrayOutputStream();
    for (Map.Entry<String, String[]> field : new TreeMap<>(request.getParameterMap()).entrySet()) {
      for (String value : field.getValue()) {
        add(form, field.getKey().getBytes(StandardCharsets.UTF_8));
        add(form, value.getBytes(StandardCharsets.UTF_8));
      }
    }
    if (type.startsWith("multipart/")) {
      for (Part part : request.getParts()) {
        add(form, part.getName().getBytes(StandardCharsets.UTF_8));
        add(form, part.getInputStream().readNBytes(limit + 1));
      }
    }
    return form.toByteArray();
  }

  /** Adds a field with its length, so that different forms never give the same bytes. */
  private static void add(ByteArrayOutputStream form, byte[] text) {
    form.writeBytes((text.length + ":").getBytes(StandardCharsets.US_ASCII));
    form.writeBytes(text);
  }

  /** A request whose body can be read again. */
  private static final class BufferedRequest extends HttpServletRequestWrapper {

    private final byte[] body;

    BufferedRequest(HttpServletRequest request, byte[] body) {
      super(request);
      this.body = body;
    }

    @Override
    public ServletInputStream getInputStream() {
      return new Stream(new ByteArrayInputStream(body));
    }

    @Override
    public BufferedReader getReader() {
      String encoding = getCharacterEncoding();
      Charset charset = encoding == null ? StandardCharsets.UTF_8 : Charset.forName(encoding);
      return new BufferedReader(new InputStreamReader(getInputStream(), charset));
    }
  }

  private static final class Stream extends ServletInputStream {

    private final ByteArrayInputStream body;

    Stream(ByteArrayInputStream body) {
      this.body = body;
    }

    @Override
    public int read() {
      return body.read();
    }

    @Override
    public int read(byte[] into, int offset, int length) {
      return body.read(into, offset, length);
    }

    @Override
    public boolean isFinished() {
      return body.available() == 0;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void setReadListener(ReadListener listener) {
      throw new IllegalStateException("an idempotent endpoint reads its request at once");
    }
  }
}
