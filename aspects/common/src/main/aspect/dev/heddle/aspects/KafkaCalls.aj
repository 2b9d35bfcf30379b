package dev.heddle.aspects;

import dev.heddle.loading.Advises;

/** Advice for Kafka client 3.8.0, which reads three constants from native code even if it never compresses. */
public aspect KafkaCalls {

    @Advises(value = "org.apache.kafka.common.compress.ZstdCompression", method = {}, optional = true)
    int around() : call(int com.github.luben.zstd.Zst*.*CompressionLevel()) {
        return switch (thisJoinPointStaticPart.getSignature().getName()) {
            case "minCompressionLevel" -> -131_072;
            case "maxCompressionLevel" -> 22;
            default -> 3;
        };
    }
}
