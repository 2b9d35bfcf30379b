package dev.heddle.postgres;

import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import java.math.BigDecimal;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The PostgreSQL types that have a Java counterpart, with their OIDs from {@code pg_type}. */
enum SqlType {
    BOOL(16, 1000, "t"::equals, bytes -> bytes.get() != 0),
    BYTEA(17, 1001, text -> HexFormat.of().parseHex(text, 2, text.length()), SqlType::opaque),
    INT8(20, 1016, Long::valueOf, ByteBuffer::getLong),
    INT2(21, 1005, Integer::valueOf, ByteBuffer::getShort),
    INT4(23, 1007, Integer::valueOf, ByteBuffer::getInt),
    TEXT(25, 1009, text -> text, SqlType::opaque),
    FLOAT4(700, 1021, Float::valueOf, ByteBuffer::getFloat),
    FLOAT8(701, 1022, Double::valueOf, ByteBuffer::getDouble),
    VARCHAR(1043, 1015, text -> text, SqlType::opaque),
    DATE(1082, 1182, LocalDate::parse, bytes -> sinceEpoch(0).toLocalDate().plusDays(bytes.getInt())),
    TIME(1083, 1183, LocalTime::parse, bytes -> sinceEpoch(bytes.getLong()).toLocalTime()),
    TIMESTAMP(1114, 1115, text -> LocalDateTime.parse(text.replace(' ', 'T')), bytes -> sinceEpoch(bytes.getLong())),
    TIMESTAMPTZ(1184, 1185, text -> OffsetDateTime.parse(text.replace(' ', 'T')),
            bytes -> sinceEpoch(bytes.getLong()).atOffset(ZoneOffset.UTC)),
    NUMERIC(1700, 1231, BigDecimal::new, SqlType::numeric),
    UUID(2950, 2951, java.util.UUID::fromString, bytes -> new java.util.UUID(bytes.getLong(), bytes.getLong()));

    /** Matches a brace, a quoted element or a bare element of an array. */
    private static final Pattern ARRAY_TOKEN = Pattern.compile("(?s)[{}]|\"((?:[^\"\\\\]++|\\\\.)*+)\"|[^{},\"]+");
    private static final int DIGITS_PER_GROUP = 4;
    private static final int MAX_LITERAL = 40;

    private final int oid;
    private final int arrayOid;
    private final Function<String, Object> fromText;
    private final Function<ByteBuffer, Object> fromBinary;

    SqlType(int oid, int arrayOid, Function<String, Object> fromText, Function<ByteBuffer, Object> fromBinary) {
        this.oid = oid;
        this.arrayOid = arrayOid;
        this.fromText = fromText;
        this.fromBinary = fromBinary;
    }

    /** Returns the Java object for a value in the text format, which may be null. */
    static Object parse(int typeOid, byte[] value) {
        if (value == null) {
            return null;
        }
        String text = new String(value, StandardCharsets.UTF_8);
        for (SqlType type : values()) {
            if (type.arrayOid == typeOid) {
                return type.parseArray(ARRAY_TOKEN.matcher(text.substring(text.indexOf('{') + 1)));
            }
        }
        return of(typeOid).parse(text);
    }

    private static SqlType of(int typeOid) {
        return Stream.of(values()).filter(type -> type.oid == typeOid).findFirst().orElse(TEXT);
    }

    private Object parse(String text) {
        try {
            return fromText.apply(text);
        } catch (IllegalArgumentException | DateTimeParseException outOfRange) {
            // Java has no counterpart for a value such as 'infinity'.
            return text;
        }
    }

    private List<Object> parseArray(Matcher tokens) {
        List<Object> elements = new ArrayList<>();
        while (tokens.find() && !tokens.group().equals("}")) {
            elements.add(switch (tokens.group()) {
                case "{" -> parseArray(tokens);
                case "NULL" -> null;
                default ->
                    parse(tokens.group(1) == null ? tokens.group() : tokens.group(1).replaceAll("(?s)\\\\(.)", "$1"));
            });
        }
        return Collections.unmodifiableList(elements);
    }

    /** Returns a short SQL literal for a value in either format, for an explanation. */
    static String literal(int typeOid, boolean binary, byte[] value) {
        if (value == null) {
            return "NULL";
        }
        SqlType type = of(typeOid);
        Object shown;
        try {
            shown = binary ? type.fromBinary.apply(ByteBuffer.wrap(value)) : new String(value, StandardCharsets.UTF_8);
        } catch (BufferUnderflowException | ArithmeticException malformed) {
            shown = opaque(ByteBuffer.wrap(value));
        }
        String text = Excerpt.of(shown.toString(), MAX_LITERAL);
        return shown instanceof Boolean || type.isNumber() ? text : "'" + text + "'";
    }

    private boolean isNumber() {
        return List.of(INT2, INT4, INT8, FLOAT4, FLOAT8, NUMERIC).contains(this);
    }

    @SuppressWarnings("ByteBufferBackingArray") // The buffer wraps a whole array.
    private static String opaque(ByteBuffer bytes) {
        String text = new String(bytes.array(), StandardCharsets.UTF_8);
        boolean readable = text.chars().noneMatch(c -> c == '\uFFFD' || (c < ' ' && !Character.isWhitespace(c)));
        return readable ? text : "<" + Quantity.of(bytes.capacity(), "byte") + ">";
    }

    private static LocalDateTime sinceEpoch(long micros) {
        return LocalDate.of(2000, 1, 1).atStartOfDay().plus(micros, ChronoUnit.MICROS);
    }

    /** Decodes a group count, the first group's exponent, a sign, a scale, and groups of four decimal digits. */
    private static String numeric(ByteBuffer bytes) {
        int groups = bytes.getShort();
        int exponent = bytes.getShort();
        boolean negative = bytes.getShort() != 0;
        int scale = bytes.getShort();
        BigDecimal sum = BigDecimal.ZERO;
        for (int i = 0; i < groups; i++) {
            sum = sum.add(BigDecimal.valueOf(bytes.getShort(), (i - exponent) * DIGITS_PER_GROUP));
        }
        return (negative ? sum.negate() : sum).setScale(scale).toPlainString();
    }
}
