package dev.heddle.aspects;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.loading.Advises;

/** Advice on the Kafka client. */
public aspect KafkaCalls {

    /** Records a failed send for explanations. Records can expire without any traffic that a wiretap could see. */
    @Advises(value = "org.apache.kafka.clients.producer.internals.ProducerBatch", method = "completeExceptionally",
            optional = true)
    before(RuntimeException cause) :
            execution(* org.apache.kafka..ProducerBatch.completeExceptionally(..)) && args(cause, ..) {
        if (StepNotes.current() != null) {
            StepNotes.current().add(Note.Kind.SETBACK,
                    Clause.of("gives up sending records to Kafka (%s)", cause.getClass().getSimpleName()), "");
        }
    }

    /** Replaces three constants that version 3.8.0 reads from native code even if it never compresses. */
    @Advises(value = "org.apache.kafka.common.compress.ZstdCompression", method = {}, optional = true)
    int around() : call(int com.github.luben.zstd.Zst*.*CompressionLevel()) {
        return switch (thisJoinPointStaticPart.getSignature().getName()) {
            case "minCompressionLevel" -> -131_072;
            case "maxCompressionLevel" -> 22;
            default -> 3;
        };
    }
}
