package dev.siaga.lab.maker;

import dev.siaga.app.OperatorCity;
import dev.siaga.app.WholeOperator;
import dev.siaga.lab.SingleCity;
import dev.siaga.lab.estate.LabImages;
import java.nio.file.Path;
import java.util.List;

/** A city with Nodes that know the images of Zalando's operator. */
public final class CityOfZalando extends OperatorCity {
    private static final int NODES = 3;

    /** The whole operator of Siaga in such a city. */
    public static final class Profile extends WholeOperator {
        @Override
        public List<TestResourceEntry> testResources() {
            return List.of(new TestResourceEntry(CityOfZalando.class));
        }
    }

    @Override
    protected SingleCity open(Path folder) {
        return SingleCity.startWithNodes(folder, LabImages.withSiaga(Maker.named("zalando")), NODES);
    }
}
